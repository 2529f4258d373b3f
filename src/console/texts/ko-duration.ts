// Durations in Korean.

/** `1.3초`, `2분 23초`, `4시간 5분` */
export function duration(seconds: number): string {
  if (!Number.isFinite(seconds)) return '알 수 없음';
  if (seconds < 59.95) return `${Number(seconds.toFixed(seconds < 1 ? 2 : seconds < 9.95 ? 1 : 0))}초`;
  const whole = Math.round(seconds);
  if (whole < 3600) return `${Math.floor(whole / 60)}분${whole % 60 === 0 ? '' : ` ${whole % 60}초`}`;
  const minutes = Math.round(whole / 60);
  return `${Math.floor(minutes / 60)}시간${minutes % 60 === 0 ? '' : ` ${minutes % 60}분`}`;
}
