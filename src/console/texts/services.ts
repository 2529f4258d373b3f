// The sentences of the section on Pacemaker, HAProxy and Ceph.

export const EN_SERVICES = {
  title: 'Cluster services',
  titles: { pacemaker: 'Pacemaker resources', haproxy: 'HAProxy backends', ceph: 'Ceph capacity' },
  unknown: { asking: 'loading', silent: 'no answer' },
  pacemaker: {
    columns: { id: 'Resource', state: 'State', hosts: 'Runs on' },
    states: { started: 'started', failed: 'failed', stopped: 'stopped', disabled: 'disabled' },
    count: (started: number, all: number) => `${started} of ${all} started`,
    noQuorum: 'no quorum',
    maintenance: 'maintenance mode',
    controller: (host: string) => `Designated controller (DC): ${host}`,
  },
  haproxy: {
    columns: { name: 'Backend', servers: 'Servers', sessions: 'Sessions' },
    states: { up: 'up', down: 'down', drained: 'drained', unchecked: 'not checked' },
    backup: 'backup',
    onlyFrom: (balancers: string) => `seen from ${balancers}`,
    count: (whole: number, all: number) => `${whole} of ${all} with all servers up`,
    without: (count: number) => `${count} without a server`,
    silent: (balancers: string) => `no answer from ${balancers}`,
    from: (balancers: string) => `According to the health checks of ${balancers}.`,
  },
  ceph: {
    columns: { name: 'Pool', used: 'Used', stored: 'Stored', available: 'Available' },
    raw: (used: string, all: string) => `${used} of ${all} raw`,
    fullest: (pool: string, percent: string) => `${pool} is ${percent} full`,
    note: 'Raw capacity includes replicas; the figures of pools do not. Pools share the available space, which the fullest OSD limits.',
  },
};

export const KO_SERVICES: typeof EN_SERVICES = {
  title: '클러스터 서비스',
  titles: { pacemaker: 'Pacemaker 리소스', haproxy: 'HAProxy 백엔드', ceph: 'Ceph 용량' },
  unknown: { asking: '불러오는 중', silent: '응답 없음' },
  pacemaker: {
    columns: { id: '리소스', state: '상태', hosts: '실행 서버' },
    states: { started: '실행 중', failed: '실패', stopped: '중지됨', disabled: '비활성' },
    count: (started, all) => `${all}개 중 ${started}개 실행 중`,
    noQuorum: '쿼럼 없음',
    maintenance: '유지보수 모드',
    controller: (host) => `지정 컨트롤러(DC): ${host}`,
  },
  haproxy: {
    columns: { name: '백엔드', servers: '서버', sessions: '세션' },
    states: { up: '정상', down: '다운', drained: '드레인됨', unchecked: '검사 안 함' },
    backup: '예비',
    onlyFrom: (balancers) => `${balancers} 기준`,
    count: (whole, all) => `${all}개 중 ${whole}개 모든 서버 정상`,
    without: (count) => `서버 없는 백엔드 ${count}개`,
    silent: (balancers) => `${balancers} 응답 없음`,
    from: (balancers) => `${balancers}의 헬스 체크 결과입니다.`,
  },
  ceph: {
    columns: { name: '풀', used: '사용률', stored: '저장됨', available: '사용 가능' },
    raw: (used, all) => `원시 용량 ${all} 중 ${used}`,
    fullest: (pool, percent) => `${pool} ${percent} 사용`,
    note: '원시 용량은 복제본을 포함하고, 풀의 수치는 포함하지 않습니다. 사용 가능한 공간은 풀들이 공유하며 가장 찬 OSD에 따라 정해집니다.',
  },
};
