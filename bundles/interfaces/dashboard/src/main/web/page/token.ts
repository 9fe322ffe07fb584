const NAME = 'mycelium-token';

/** The token of this visit: from the address behind `#token=`, where no server sees it, or kept by the browser. */
export function remembered(): string {
  const given = /^#token=([\w-]+)$/.exec(location.hash)?.[1];
  if (given) {
    history.replaceState(null, '', location.pathname);
    sessionStorage.setItem(NAME, given);
  }
  return given ?? sessionStorage.getItem(NAME) ?? localStorage.getItem(NAME) ?? '';
}

/** @param keep also after the browser is closed */
export function remember(token: string, keep: boolean): void {
  sessionStorage.setItem(NAME, token);
  if (keep) {
    localStorage.setItem(NAME, token);
  }
}

export function forget(): void {
  sessionStorage.removeItem(NAME);
  localStorage.removeItem(NAME);
}
