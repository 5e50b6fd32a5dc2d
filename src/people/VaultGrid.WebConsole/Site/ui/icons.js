import { svg } from './dom.js';

const shapes = {
  grid: 'M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z',
  check: 'M4 4h16v16H4zM8 12l3 3 5-6',
  wallet: 'M3 7h18v13H3zM3 7l13-4v4M16 13.5h2',
  key: 'M11 12a4 4 0 1 1-8 0 4 4 0 0 1 8 0h10v4M17 12v3',
  node: 'M4 4h16v6H4zM4 14h16v6H4zM7 7h1M7 17h1',
  chip: 'M6 6h12v12H6zM10 3v3M14 3v3M10 18v3M14 18v3M3 10h3M3 14h3M18 10h3M18 14h3',
  pulse: 'M3 12h4l3-7 4 14 3-7h4',
  log: 'M5 3h14v18H5zM9 8h6M9 12h6M9 16h3',
  shield: 'M12 3l8 3v6c0 4-3 7-8 9-5-2-8-5-8-9V6zM12 9v5',
  copy: 'M9 9h11v11H9zM5 15H4V4h11v1',
  cross: 'M6 6l12 12M18 6L6 18',
  clock: 'M21 12a9 9 0 1 1-18 0 9 9 0 0 1 18 0M12 7v5l3 2',
  alert: 'M12 4l9 16H3zM12 10v4M12 17v.1',
  pause: 'M21 12a9 9 0 1 1-18 0 9 9 0 0 1 18 0M10 9v6M14 9v6',
  pen: 'M4 20l1-5L16 4l4 4L9 19zM13 7l4 4',
  speech: 'M4 5h16v11h-9l-4 4v-4H4z',
  tick: 'M5 13l4 4L19 7',
};

export const icon = name =>
  svg('svg', { class: 'icon', viewBox: '0 0 24 24', 'aria-hidden': 'true' }, svg('path', { d: shapes[name] }));
