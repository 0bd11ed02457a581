import type { Plugin } from 'vite'

/**
 * Replaces each getter with its value, then makes the object a prototype and reads through it, which
 * makes V8 convert it from a dictionary to a layout that it can optimize.
 */
const flatten = `
;((exports) => {
  for (const [name, value] of Object.entries(exports)) {
    Object.defineProperty(exports, name, { value, writable: true })
  }
  const heir = Object.create(exports)
  for (let n = 0; n < 20; n++) heir.absent
})(__vite_ssr_exports__)
`

/**
 * Makes a module's exports plain properties in unit tests. Vitest reads every import through a getter,
 * which makes a simulation about a third slower.
 */
export function plainExports(): Plugin {
  return {
    name: 'plain-exports',
    enforce: 'post',
    transform(code, id) {
      const isSource = /\/src\/.*\.ts$/.test(id) && !id.includes('/node_modules/')
      // An exported variable can change, so it needs its getter.
      if (!isSource || /^export let /m.test(code)) return undefined
      return { code: code + flatten, map: null }
    },
  }
}
