// The sentences of the section on usage.

export const EN_USAGE = {
  title: (days: number) => `Usage in the last ${days} days`,
  silent: (why: string) => `Usage is unknown: ${why}`,
  figures: {
    vcpuHours: 'vCPU hours',
    memoryGiBHours: 'Memory GiB-hours',
    diskGiBHours: 'Disk GiB-hours',
    volumeGiBHours: 'Volume GiB-hours',
  },
  sum: (total: string, most: string) => `${total} in total, at most ${most} a day`,
  largest: 'Largest projects',
  course: 'course',
  gaps: (days: number) => `Gray bars are estimates: recording has gaps on ${days === 1 ? 'one day' : `${days} days`}.`,
  more: 'Days are in UTC. Other periods and CSV:',
};

export const KO_USAGE: typeof EN_USAGE = {
  title: (days) => `최근 ${days}일 사용량`,
  silent: (why) => `사용량을 알 수 없습니다: ${why}`,
  figures: {
    vcpuHours: 'vCPU 시간',
    memoryGiBHours: '메모리 GiB·시간',
    diskGiBHours: '디스크 GiB·시간',
    volumeGiBHours: '볼륨 GiB·시간',
  },
  sum: (total, most) => `합계 ${total}, 하루 최대 ${most}`,
  largest: '사용량 상위',
  course: '강좌',
  gaps: (days) => `회색 막대는 추정치입니다. 기록이 빠진 날이 ${days}일 있습니다.`,
  more: '날짜는 UTC 기준입니다. 다른 기간과 CSV:',
};
