// The sentences of the section on desktops.

export const EN_DESKTOPS = {
  title: 'Desktops',
  'not-kept': 'Enable monitoring in the spec to see open screens and the load of each desktop.',
  silent: (why: string) => `Prometheus does not answer: ${why}`,
  screens: 'Open screens',
  ofViewers: (count: number) => `${count} of them in a SPICE viewer`,
  connect: 'Median time to connect, last hour',
  failures: 'Failed connections, last hour',
  columns: { name: 'Busiest instances', processors: 'CPUs busy, last 5 minutes', memory: 'Memory' },
};

export const KO_DESKTOPS: typeof EN_DESKTOPS = {
  title: '데스크톱',
  'not-kept': '열린 화면과 데스크톱별 부하를 보려면 스펙에서 monitoring을 켜세요.',
  silent: (why) => `Prometheus가 응답하지 않습니다: ${why}`,
  screens: '열린 화면',
  ofViewers: (count) => `그중 SPICE 뷰어 ${count}개`,
  connect: '연결 시간 중앙값, 최근 1시간',
  failures: '실패한 연결, 최근 1시간',
  columns: { name: '부하가 큰 인스턴스', processors: '사용 중인 CPU, 최근 5분', memory: '메모리' },
};
