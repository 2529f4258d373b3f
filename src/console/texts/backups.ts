// The sentences of the section on backups.

export const EN_BACKUPS = {
  title: 'Backups',
  silent: (why: string) => `Backups are unknown: ${why}`,
  current: 'current',
  troubles: (count: number) => (count === 1 ? '1 problem' : `${count} problems`),
  gaps: (count: number) => `${count} not covered`,
  columns: { name: 'Name', backup: 'Last backup', proof: 'Last proof' },
  kinds: { 'control-plane': 'control plane', instance: 'instance', volume: 'volume' },
  consistency: { frozen: 'file systems frozen', crash: 'crash-consistent', stopped: 'not in use' },
  never: 'never',
  age: (hours: number) =>
    hours < 1 ? 'within the hour' : hours < 48 ? `${hours} h ago` : `${Math.floor(hours / 24)} days ago`,
  notCovered: (why: string) => `Not covered: ${why}`,
  restore: 'Restore',
  ask: (name: string) => `Restore the last backup of ${name} as a copy? The original is not changed.`,
  states: {
    running: (name: string, detail: string) => `Restoring ${name}: ${detail}`,
    done: (name: string, copy: string) => `${name} was restored as ${copy}.`,
    failed: (name: string, why: string) => `${name} was not restored: ${why}`,
  },
  hidden: (count: number) => `${count} more: use the search below.`,
  more: 'Older backups, deleted instances and whole projects:',
};

export const KO_BACKUPS: typeof EN_BACKUPS = {
  title: '백업',
  silent: (why) => `백업 상태를 알 수 없습니다: ${why}`,
  current: '최신',
  troubles: (count) => `문제 ${count}건`,
  gaps: (count) => `백업 제외 ${count}개`,
  columns: { name: '이름', backup: '마지막 백업', proof: '마지막 검증' },
  kinds: { 'control-plane': '컨트롤 플레인', instance: '인스턴스', volume: '볼륨' },
  consistency: { frozen: '파일 시스템 일관성', crash: '크래시 일관성', stopped: '사용 중 아님' },
  never: '없음',
  age: (hours) => (hours < 1 ? '1시간 이내' : hours < 48 ? `${hours}시간 전` : `${Math.floor(hours / 24)}일 전`),
  notCovered: (why) => `백업 제외: ${why}`,
  restore: '복원',
  ask: (name) => `${name}의 마지막 백업을 사본으로 복원할까요? 원본은 바뀌지 않습니다.`,
  states: {
    running: (name, detail) => `${name} 복원 중: ${detail}`,
    done: (name, copy) => `${name}을(를) ${copy}(으)로 복원했습니다.`,
    failed: (name, why) => `${name}을(를) 복원하지 못했습니다: ${why}`,
  },
  hidden: (count) => `${count}개 더 있습니다. 아래 검색을 사용하세요.`,
  more: '이전 백업, 삭제된 인스턴스, 프로젝트 전체:',
};
