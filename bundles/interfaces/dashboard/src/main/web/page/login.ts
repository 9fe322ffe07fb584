import { h } from '../view/dom.ts';

/** Asks for a token until one is valid. */
export function login(open: (token: string, keep: boolean) => Promise<void>, problem = ''): void {
  const token = h('input', {
    id: 'token', type: 'password', required: true, autocomplete: 'current-password', placeholder: 'mycelium-http-…',
  });
  const keep = h('input', { type: 'checkbox' });
  const wrong = h('p', { class: 'problem', role: 'alert' }, problem);
  const form = h('form', {
    class: 'login',
    submit: (event) => {
      event.preventDefault();
      wrong.textContent = '';
      open(token.value.trim(), keep.checked).catch((refused: Error) => {
        wrong.textContent = refused.message;
        token.select();
      });
    },
  }, h('h1', {}, 'Mycelium'), h('label', { for: 'token' }, 'Token'), token, wrong,
  h('label', { class: 'keep' }, keep, 'Remember in this browser'), h('button', { class: 'main' }, 'Sign in'),
  h('p', { class: 'soft' }, 'Create a token in the node’s shell:'), h('pre', {}, 'mycelium http token new NAME'));
  document.body.replaceChildren(h('main', {}, form));
  token.focus();
}
