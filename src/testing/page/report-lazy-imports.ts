// A Vite plugin that reports each `import()` of the page, so that `passPageTime` waits only if there was one.
import type { Plugin } from 'vitest/config'

declare global {
  /** Undefined outside component tests. */
  var onLazyImport: (() => void) | undefined
}

export const reportLazyImports: Plugin = {
  name: 'report-lazy-imports',
  enforce: 'post',
  transform: {
    filter: { id: { exclude: /\.test\.tsx?$|[?&]raw/ }, code: 'import(' },
    // No line moves, so the source map still fits.
    handler: (code) => ({
      code: code.replace(/\bimport\("[^"]+"\)/g, '(globalThis.onLazyImport?.(), $&)'),
      map: null,
    }),
  },
}
