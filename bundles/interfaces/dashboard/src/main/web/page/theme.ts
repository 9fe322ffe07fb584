const NAME = 'mycelium-theme';
const DARK = '(prefers-color-scheme: dark)';

/** Dark or light: as the system has it, until somebody chooses. */
export const theme = {
  restore(): void {
    document.documentElement.dataset.theme = localStorage.getItem(NAME) ?? '';
  },

  isDark(): boolean {
    return document.documentElement.dataset.theme
      ? document.documentElement.dataset.theme === 'dark'
      : matchMedia(DARK).matches;
  },

  /** Calls a listener after each change, for as long as the page is open. */
  watch(listener: () => void): void {
    matchMedia(DARK).addEventListener('change', listener);
    new MutationObserver(listener).observe(document.documentElement, { attributeFilter: ['data-theme'] });
  },

  turn(): void {
    localStorage.setItem(NAME, theme.isDark() ? 'light' : 'dark');
    theme.restore();
  },
};
