// What only the console has, beside the look of every page (lib/page-style.ts): its frame and its screens. Wide screens have the screens above, phones below, in reach of the thumb.

const FRAME = `
.skip{position:absolute;left:1rem;top:-4rem;background:var(--card);padding:.5rem 1rem;border-radius:0 0 8px 8px;z-index:3}.skip:focus{top:0}
.bar{position:sticky;top:0;z-index:2;background:var(--card);border-bottom:1px solid var(--line)}
.bar>div{max-width:76rem;margin:0 auto;padding:.55rem 1.5rem;display:flex;align-items:center;gap:1rem;min-height:3.5rem}
.logo{display:flex;align-items:center;gap:.6rem;color:inherit;text-decoration:none;min-width:0}.logo>span{min-width:0}.logo svg{width:1.9rem;height:1.9rem;flex:none}
.logo b{display:block;overflow:hidden;text-overflow:ellipsis;white-space:nowrap;line-height:1.15}.logo span{display:block;font-size:.78rem;color:var(--soft);line-height:1.2}
.bar nav{display:flex;gap:.25rem;margin:0 1rem}.bar nav a{display:flex;align-items:center;gap:.4rem;padding:.5rem .8rem;border-radius:9px;color:var(--soft);text-decoration:none;font-weight:600;white-space:nowrap}.bar nav a:hover{background:var(--hover)}.bar nav a[aria-current]{color:var(--ink);background:var(--mute-bg)}
.bar nav svg,.exit svg{display:none;width:1.4rem;height:1.4rem;fill:none;stroke:currentcolor;stroke-width:2;stroke-linecap:round;stroke-linejoin:round}
.exit svg{display:block;width:1.15rem;height:1.15rem}.right .exit{border-color:transparent;background:none;padding:.3rem;color:var(--soft)}
.right{margin-left:auto;display:flex;align-items:center;gap:.75rem}
.pulse{display:inline-flex;align-items:center;gap:.4rem;font-size:.85rem;color:var(--soft);white-space:nowrap}
.pulse::before{content:"";width:.55rem;height:.55rem;border-radius:50%;background:var(--good)}.pulse.lost::before{background:var(--bad)}
.right button{min-height:2rem;padding:.15rem .7rem;font-size:.85rem}.link{display:block;width:100%;margin-top:.5rem;font-family:ui-monospace,monospace;font-size:.85rem}.right select{border-color:transparent;background:none;padding:.2rem .3rem;min-height:2rem;font-size:.85rem;color:var(--soft)}
main{max-width:76rem;margin:0 auto;padding:1.5rem 1.5rem 4rem;display:grid;gap:1.5rem;grid-template-columns:minmax(0,1fr)}
.stale main>section{filter:grayscale(1)}
.paper{display:none}
@media print{.bar{position:static}.bar>div{padding:.5rem 0}.paper{display:block;margin-left:auto;font-size:.85rem}.bar nav,.right,.skip,.updates,main .finder,.switch,.earlier,main button:not(.plain){display:none}main{max-width:none;padding:1rem 0}.card:not(.list,.timeline){break-inside:avoid}.mapbox{overflow:visible}.mapbox .map{min-width:0}}
`;

const SAFE = `
.verdict{display:grid;grid-template-columns:auto 1fr;gap:.3rem 1.25rem;align-items:start;padding:1.6rem;border-radius:18px;border:1px solid var(--line);background:var(--mute-bg)}
.verdict .sign{width:3.4rem;height:3.4rem;grid-row:span 2;border-radius:50%;display:grid;place-items:center;background:var(--card)}
.verdict .sign svg{width:2rem;height:2rem;fill:none;stroke:currentcolor;stroke-width:2.2;stroke-linecap:round;stroke-linejoin:round}
.verdict.good{background:var(--good-bg);border-color:var(--good-line)}.verdict.mind{background:var(--mind-bg);border-color:var(--mind-line)}.verdict.bad{background:var(--bad-bg);border-color:var(--bad-line)}
.verdict.good :is(h1,.sign){color:var(--good)}.verdict.mind :is(h1,.sign){color:var(--mind)}.verdict.bad :is(h1,.sign){color:var(--bad)}
.repair{justify-self:start}.verdict .repair{grid-column:2;margin-top:.5rem}
.verdict ul{grid-column:2;display:grid;gap:.15rem}
.hosts{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(100%,20.5rem),1fr));gap:.9rem}
.host{display:grid;gap:.5rem;align-content:start;border-left:4px solid var(--line)}
.host.stops,.host.away{border-left-color:var(--bad)}.host.part,.host.ill,.host.out{border-left-color:var(--mind)}.host.waits,.host.nothing{border-left-color:var(--good)}
.host header{display:flex;align-items:center;gap:.5rem;flex-wrap:wrap}.host header .chip{margin-left:auto}.host h3{overflow-wrap:anywhere}
.outcome summary{color:inherit}.outcome p{margin-top:.3rem;overflow-wrap:anywhere}
.why{font-size:.85rem;margin-top:.5rem}.why td{padding:.35rem 0}.why td+td{text-align:right;white-space:nowrap;padding-left:.8rem}.why small{white-space:normal}
.rows{display:grid}.rows>li{display:flex;align-items:center;gap:.3rem .8rem;padding:.5rem 0;border-top:1px solid var(--line);flex-wrap:wrap}.rows>li:first-child{border-top:0}.rows .name{flex:1 1 7rem;min-width:0;overflow-wrap:anywhere}.rows small{display:block;color:var(--soft)}.alerts .name{flex-basis:20rem}
.rows.many{grid-template-columns:repeat(auto-fill,minmax(min(100%,21rem),1fr));gap:0 2rem}.rows.many>li{border-top:1px solid var(--line)}
.pips{display:inline-flex;gap:3px}.pips i{width:.65rem;height:.65rem;border-radius:3px;background:var(--good)}.pips i.off{background:none;border:1.5px solid var(--bad)}
`;

const TIMELINE = `
.switch{display:inline-flex;margin-left:auto;border:1px solid var(--line);border-radius:10px;background:var(--card);padding:2px}.switch button{border:0;background:none;min-height:2rem;padding:.2rem .8rem;border-radius:8px;color:var(--soft)}.switch button[aria-pressed=true]{background:var(--mute-bg);color:var(--ink);font-weight:650}
.day{margin-top:1.25rem}.day h2{margin-bottom:.5rem;font-size:.95rem;color:var(--soft)}
.timeline{padding:.4rem 1.25rem}.timeline>li{display:grid;grid-template-columns:4.6rem minmax(0,1fr);gap:1rem;padding:.85rem 0;border-top:1px solid var(--line);position:relative}.timeline>li:first-child{border-top:0}
.timeline time{color:var(--soft);font-variant-numeric:tabular-nums;font-size:.9rem;padding-top:.06rem}
.timeline>li>div{border-left:3px solid var(--line);padding-left:1rem;display:grid;gap:.25rem}.timeline .good>div{border-color:var(--good)}.timeline .mind>div{border-color:var(--mind)}.timeline .bad>div{border-color:var(--bad)}
.timeline ul{display:grid;gap:.15rem}.earlier{display:block;margin:1rem auto 0}.doctor{margin:.6rem 0 .9rem}.remedy{white-space:pre-line}.timeline code{overflow-wrap:anywhere}
pre{max-height:26rem;overflow-y:auto}
`;

const LISTS = `
.finder{display:flex;gap:.75rem;flex-wrap:wrap;margin-bottom:.9rem}.finder :is(input,select){flex:1 1 18rem;min-width:0}.finder .switch{margin-left:0;flex-wrap:wrap}
.list{padding:0;overflow-x:auto}.list table{table-layout:fixed}.list th:first-child{width:32%}.servers th:first-child{width:23%}.list th{padding:.7rem 1rem}.list td{padding:.55rem 1rem}
.plan{display:flex;gap:.5rem .7rem;flex-wrap:wrap;align-items:center}.plan :is(p,details){flex-basis:100%;min-width:0}main>:is(.task,.finder){margin-bottom:0}.sure{display:flex;gap:.6rem;align-items:start;flex-basis:100%}.sure input{min-height:0;margin-top:.25rem}.sure small{display:block}.list tr.open td{border-top:0;background:var(--mute-bg)}
`;

const SERVERS = `
.gauge{display:block;font-size:.88rem;font-variant-numeric:tabular-nums}.gauge svg{display:block;width:100%;max-width:9rem;height:.35rem;margin-top:.25rem}.gauge .some{fill:var(--good)}.gauge .much{fill:var(--bad)}.servers .chip{margin-top:.25rem;display:block;width:fit-content}
.services .card{padding:.8rem 1.25rem;margin-bottom:.6rem}.services summary{font-size:.95rem;font-weight:600;color:inherit}.services summary .chip{margin-left:.6rem}.services :is(table,p){margin-top:.6rem}.services table{font-size:.88rem}.services .chip{white-space:normal}.services td .chip{margin:0 .3rem .2rem 0}
.updates,.task{margin-bottom:.9rem}.task{display:grid;gap:.4rem}.updates .rows{margin-bottom:.7rem}
.steps{display:grid;gap:.15rem;font-size:.9rem}.steps li{padding-left:1.4rem;position:relative}.steps li::before{content:"…";position:absolute;left:.1rem;color:var(--soft)}.steps .done::before{content:"✓";color:var(--good)}.steps .broken::before{content:"✕";color:var(--bad)}.steps small{color:var(--soft)}
.past{display:grid;gap:.4rem}.past h3{font-size:.9rem}.lines{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,17rem),1fr));gap:.8rem 1.5rem}.lines figure{margin:0}.lines svg{display:block;width:100%;height:3.2rem}.lines svg{overflow:visible}.lines path{fill:none;stroke-linecap:round;vector-effect:non-scaling-stroke}.lines .frame{stroke:var(--line)}.lines .some{stroke:var(--blue);stroke-width:1.6}.lines .much{stroke:var(--bad);stroke-width:1.6}.lines figcaption{font-size:.82rem;color:var(--soft);margin-top:.25rem}.lines b{color:var(--ink)}
.details{display:grid;gap:.8rem}.details dl{display:grid;grid-template-columns:max-content minmax(0,1fr);gap:.2rem 1rem;font-size:.9rem}.details dt{color:var(--soft)}.details dd{overflow-wrap:anywhere}
`;

const PROOF = `
.backups{padding:.8rem 1.25rem}.backups summary{font-weight:600;cursor:pointer}.backups summary .chip{margin-left:.4rem}.backups>:not(summary){margin-top:1rem}.backups table{width:100%;border-collapse:collapse;font-size:.85rem}.backups :is(th,td){padding:.4rem .25rem;text-align:left;vertical-align:top;border-top:1px solid var(--line);overflow-wrap:anywhere}.backups td:nth-child(4){text-align:right;white-space:nowrap}.backups small{display:block;color:var(--soft)}.backups small.failed{color:var(--bad)}@media (max-width:40rem){.backups tr{display:grid;grid-template-columns:1fr 1fr;border-top:1px solid var(--line)}.backups :is(th,td){border-top:0}.backups tr>:is(:first-child,:nth-child(4)){grid-column:1/-1;text-align:left}.backups td:empty{display:none}}
.usage{padding:.8rem 1.25rem}.usage summary{font-weight:600;cursor:pointer}.usage>:not(summary){margin-top:1rem}.usage .lines{grid-template-columns:repeat(auto-fit,minmax(min(100%,15rem),1fr))}.usage rect{fill:var(--blue)}.usage rect.gap{fill:var(--soft);opacity:.5}.usage figcaption{margin:0 0 .4rem}.usage figcaption b{display:block}.usage .axis{display:flex;justify-content:space-between;font-size:.75rem;color:var(--soft)}.usage .largest{overflow-x:auto}.usage td+td{white-space:nowrap}.usage table{width:100%;border-collapse:collapse;font-size:.85rem}.usage :is(th,td){padding:.3rem .25rem;text-align:right;border-top:1px solid var(--line)}.usage :is(th,td):first-child{text-align:left;overflow-wrap:anywhere;width:28%;min-width:4.5rem}@media(max-width:30rem){.usage table{font-size:.75rem}}
.desktops{display:grid;gap:.9rem}.tiles{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,15rem),1fr));gap:.9rem}.tile{display:grid;gap:.1rem;align-content:start;padding:1rem 1.25rem}.tile b{font-size:1.15rem}.tile.mind b{color:var(--mind)}
.drills{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(100%,30rem),1fr));gap:.9rem;align-items:start}
.drill{display:grid;gap:.7rem;align-content:start}.drill header{display:flex;flex-wrap:wrap;gap:.3rem .6rem;align-items:center}.drill header>.small{flex-basis:100%}
.probes{display:grid;gap:.75rem}.probes svg{width:100%;height:.55rem;display:block;margin:.25rem 0 .1rem}.rail{fill:var(--mute-bg)}.predicted{fill:var(--good-line)}.value{fill:var(--ink)}.value.over{fill:var(--bad)}.lostwrites{color:var(--bad);display:block}
.drill footer{display:flex;align-items:center;gap:.7rem;border-top:1px solid var(--line);padding-top:.7rem}.drill footer a{margin-left:auto}
.trend .pass{fill:var(--good)}.trend .fail{fill:var(--bad)}.trend .inconclusive,.trend .refused{fill:var(--mind)}
`;

const MAP = `
.mapbox{overflow-x:auto}.map{width:100%;min-width:46rem;height:auto;display:block}
.map .el[data-element]{cursor:pointer}.map .el:focus-visible{outline:none}.map .el:focus-visible>rect,.map .el[aria-pressed=true]>rect{stroke:var(--accent);stroke-width:3}
.map .away>rect{fill:var(--bad-bg);stroke:var(--bad);stroke-width:2}.map .ill>rect{fill:var(--mind-bg);stroke:var(--mind);stroke-width:2}.map .asking>rect{stroke-dasharray:4 3}
.chosen{display:grid;gap:.4rem;margin:.9rem 0;padding:.9rem 1rem;border-radius:10px;background:var(--mute-bg)}.chosen header{display:flex;justify-content:space-between;align-items:center;gap:1rem}
`;

const PHONE = `
@media screen and (max-width:46rem){.bar>div{padding:.4rem 1rem}.bar nav{position:fixed;inset:auto 0 0;margin:0;padding:.3rem .5rem calc(.3rem + env(safe-area-inset-bottom));background:var(--card);border-top:1px solid var(--line);justify-content:space-around;z-index:2}.bar nav a{flex:1;flex-direction:column;gap:.1rem;font-size:.72rem;padding:.35rem .2rem}.bar nav svg{display:block}.card.list{padding:0}.list td{padding:0}.list [data-label]{padding:0}.list [data-label]::before{position:static;display:block;width:auto;font-size:.78rem}.list tr{grid-template-columns:1fr auto;padding:.6rem 1rem;gap:.1rem .8rem}.list td:nth-child(n+3){font-size:.85rem;color:var(--soft)}.list tr.open{grid-template-columns:1fr;background:var(--mute-bg)}.servers tr{grid-template-columns:repeat(2,minmax(0,1fr));gap:.5rem .8rem}.servers td:first-child{grid-column:1/-1}.timeline{padding:.2rem 1rem}.timeline>li{grid-template-columns:minmax(0,1fr);gap:.2rem}main{padding:1rem 1rem 6rem;gap:1.1rem}.verdict{padding:1.1rem;gap:.6rem .9rem}.verdict .sign{width:2.6rem;height:2.6rem;grid-row:auto}.verdict .sign svg{width:1.5rem;height:1.5rem}.verdict h1{align-self:center}.verdict ul{grid-column:1/-1}}
`;

export const CONSOLE = `${FRAME}${SAFE}${TIMELINE}${LISTS}${SERVERS}${PROOF}${MAP}${PHONE}`;
