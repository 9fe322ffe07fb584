import type { Section } from '../view/panel.ts';
import type { Header } from './header.ts';
import { theme } from './theme.ts';

/** `/` filters, `t` turns the theme, `n` and `p` go to the next section and the one before, digits to one of them. */
export function keyboard(header: Header, sections: () => Section[]): void {
  let at = 0;
  const go = (to: number): void => {
    const shown = sections().filter((section) => !section.element.hidden);
    at = Math.min(Math.max(to, 0), shown.length - 1);
    shown[at]?.element.scrollIntoView();
    shown[at]?.element.querySelector('h2')?.focus({ preventScroll: true });
  };
  addEventListener('keydown', (event) => {
    const typing = (event.target as Element).matches('input, select, textarea, dialog *');
    if (event.key === 'Escape' && event.target === header.search) {
      header.search.value = '';
      header.search.dispatchEvent(new Event('input'));
      header.search.blur();
    }
    if (typing || event.ctrlKey || event.metaKey || event.altKey) {
      return;
    }
    if (event.key === '/') {
      event.preventDefault();
      header.search.focus();
    } else if (event.key === 't') {
      theme.turn();
    } else if (event.key === 'n' || event.key === 'p') {
      go(at + (event.key === 'n' ? 1 : -1));
    } else if (/^[1-9]$/.test(event.key)) {
      go(Number(event.key) - 1);
    }
  });
}
