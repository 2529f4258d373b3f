// The portal's own style, on top of the one that all pages of hastack share.
import { PAGE_STYLE } from '../lib/page-style.ts';

const FRAME = `
:lang(ko){word-break:keep-all}
.bar{background:var(--card);border-bottom:1px solid var(--line)}
.bar>div,main.list{max-width:72rem;margin:0 auto;padding:.55rem 1.5rem}.bar>div{display:flex;align-items:center;gap:.75rem;min-height:3.5rem}
.bar img{width:1.9rem;height:1.9rem}.bar .brand{margin-right:auto;font-size:1.1rem}.who{min-width:0;overflow:hidden;text-overflow:ellipsis;white-space:nowrap}
.bar button,.tools button,.pupil button{min-height:2rem;padding:.15rem .7rem;font-size:.875rem;white-space:nowrap}
main.list{padding:2rem 1.5rem 4rem;display:grid;gap:2.25rem;grid-template-columns:minmax(0,1fr)}main.list>.trouble{margin:0}main.list>div:empty{display:none}
@media (max-width:30rem){.bar .brand:has(+.who){font-size:0}}
h1:focus,h1:focus-visible{outline:none}
.course{margin-top:1.5rem}.cards+:is(.course,.courses){margin-top:2.5rem}.course .note{margin-bottom:1rem}
.heading{display:flex;flex-wrap:wrap;align-items:center;gap:.6rem;margin-bottom:1rem}.heading>div{margin-right:auto;min-width:0;overflow-wrap:anywhere}.heading h2{font-size:1.4rem}
button[aria-disabled=true]:not(.plain){cursor:default;color:var(--soft);background:var(--mute-bg);border-color:transparent}
button.plain[aria-disabled=true]{color:var(--soft);cursor:default}
button.danger{background:var(--bad-bg);border-color:var(--bad-line);color:var(--bad);font-weight:650}
.note{padding:.7rem .9rem;border-radius:10px;background:var(--mind-bg);color:var(--mind)}
`;

const LOGIN = `
.login{max-width:24rem;margin:10vh auto 2rem;padding:0 1rem}.login form{display:grid;gap:1rem;padding:2rem}.login .trouble{margin:0}
.login label,dialog label{display:grid;gap:.3rem;font-weight:600;font-size:.9rem}.login :is(input,select),dialog input{font-weight:400;font-size:1rem;width:100%;border-color:var(--soft)}
.login .monitor{width:6.5rem;margin:0 auto}.login h1,.login h1+p,.login .or{text-align:center}.login h1+p{margin-top:-.7rem}
`;

const DESKTOPS = `
.monitor{display:block;color:var(--soft)}.monitor .glass{fill:var(--net)}.monitor .window{fill:none}.monitor .case{fill:none;stroke:currentcolor;stroke-width:3;stroke-linecap:round}
.monitor.running .glass{fill:#1f6feb}.monitor.running .window{fill:#fff;opacity:.85}.monitor.running .window+.window{opacity:.45}.monitor.broken .glass{fill:var(--bad-line)}
.monitor:is(.starting,.stopping,.resetting,.busy) .glass{fill:var(--mind-line)}
.cards{display:grid;gap:1.25rem;grid-template-columns:repeat(auto-fill,minmax(min(100%,21rem),1fr))}
.desktop{padding:0;overflow:hidden;display:flex;flex-direction:column}.picture{background:var(--vip);padding:1.75rem 0 1.4rem}.picture .monitor{width:9.5rem;margin:0 auto}
.desktop>.body{padding:1.1rem 1.25rem 1.25rem;display:flex;flex-direction:column;gap:.6rem;flex:1;overflow-wrap:anywhere}.desktop .head{margin:0;justify-content:space-between}
.desktop button.main{margin-top:auto;min-height:2.75rem}.actions{display:flex;flex-wrap:wrap;gap:.4rem}.desktop .actions button{flex:1;font-size:.875rem;padding:.3rem .5rem;white-space:nowrap}
.desktop button.plain{font-size:.85rem;font-weight:400;align-self:center}
.courses{display:flex;flex-wrap:wrap;gap:.4rem}.courses button{max-width:100%;overflow-wrap:anywhere}.courses [aria-pressed=true]{background:var(--vip);border-color:var(--accent);font-weight:650}
.class{display:grid;gap:.75rem;grid-template-columns:repeat(auto-fill,minmax(min(100%,16rem),1fr))}
.pupil{padding:.85rem 1rem;display:grid;grid-template-columns:3rem minmax(0,1fr);grid-template-rows:auto 1fr auto;gap:.3rem .8rem;align-items:start;overflow-wrap:anywhere}
.pupil .head{margin:0;justify-content:space-between}.pupil .monitor{margin-top:.2rem}.pupil :is(.actions,.using){grid-column:1/-1}.pupil .using{color:var(--accent)}.pupil .actions button{flex:1;padding:.15rem .4rem}
dialog{border:1px solid var(--line);color:inherit;width:28rem;overflow-wrap:anywhere}dialog::backdrop{background:rgb(10 15 20/.55)}dialog form{display:grid;gap:.9rem}dialog .actions{justify-content:flex-end}
`;

const SCREEN = `
main.screen{height:100dvh;display:flex;flex-direction:column;background:var(--bg)}
.tools{display:flex;flex-wrap:wrap;align-items:center;gap:.4rem;padding:.4rem .75rem;background:var(--card);border-bottom:1px solid var(--line)}
.tools h1{font-size:1rem;margin:0 auto 0 .4rem;min-width:0;overflow-wrap:anywhere}.tools .small{margin-right:.4rem}
.screen .note,.screen .trouble{margin:0;border-radius:0;padding:.35rem .75rem;text-align:center;font-weight:600}
.stage{flex:1;min-height:0;position:relative;background:#0d1217}.canvas,.cover{position:absolute;inset:0}.canvas canvas:focus-visible{outline:none;border-radius:0}
.cover{display:grid;place-content:center;justify-items:center;gap:1rem;padding:1rem;text-align:center;background:var(--bg)}.cover .monitor{width:8rem}
@media (max-width:60rem){.tools .small{display:none}}
@media (prefers-reduced-motion:no-preference){.monitor:is(.starting,.stopping,.resetting,.busy) .glass{animation:glow 1s infinite alternate}@keyframes glow{to{opacity:.4}}}
`;

export const STYLE = `${PAGE_STYLE}${FRAME}${LOGIN}${DESKTOPS}${SCREEN}`;
