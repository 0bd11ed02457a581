// A Vite plugin that lets a page download the engine's scripts before its own code has loaded.
import type { Plugin } from 'vite'

/** The scripts that a cluster needs until its first write, in the order in which it needs them. */
const ENGINE_SCRIPTS = [/\/engine\.worker-[\w-]{8}\.js$/, /\/extras-[\w-]{8}\.js$/]
/** The script that the first pod or terminal needs. */
const SOFTWARE_SCRIPT = /\/software-[\w-]{8}\.js$/
const PLACEHOLDER = '<!-- prefetchEngine -->'

/**
 * Replaces the placeholder in a page with a script that defines `window.prefetchEngine`. It fills
 * the HTTP cache with one file at a time, so the extras arrive during the boot. An `import()` in the
 * worker would also evaluate them, which delays the boot.
 */
export function enginePrefetch(): Plugin {
  return {
    name: 'engine-prefetch',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler(html, { bundle = {} }) {
        const [software, ...files] = [SOFTWARE_SCRIPT, ...ENGINE_SCRIPTS].map((pattern) => {
          const file = Object.keys(bundle).find((name) => pattern.test(name))
          if (!file) throw new Error(`The bundle has no file that matches ${pattern}.`)
          return `./${file}`
        })
        return html.replace(PLACEHOLDER, scriptFor(files, software!))
      },
    },
  }
}

const scriptFor = (files: readonly string[], software: string): string => `<script>
      function prefetchEngine([href, ...rest] = ${JSON.stringify(files)}) {
        const link = { rel: 'prefetch', href, onload: () => prefetchEngine(rest) }
        if (href) document.head.append(Object.assign(document.createElement('link'), link))
      }
      function prefetchSoftware() {
        prefetchEngine(${JSON.stringify([software])})
      }
    </script>`
