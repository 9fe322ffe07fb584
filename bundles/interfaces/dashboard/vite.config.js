import { defineConfig } from 'vite';

/** One script and one style sheet, and another pair that the first chart loads. Nothing comes from elsewhere. */
export default defineConfig({
  root: 'src/main/web',
  base: './',
  build: {
    outDir: '../../../target/page',
    emptyOutDir: true,
    target: 'es2023',
    assetsInlineLimit: 0,
    modulePreload: false,
  },
});
