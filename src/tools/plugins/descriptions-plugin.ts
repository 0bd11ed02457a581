// Vite plugins that emit the descriptions of Kubernetes' fields as a separate file, which is loaded
// lazily. The page gets the file's URL with `import url from 'virtual:kubernetes-descriptions'`.
import fs from 'node:fs'
import type { Plugin } from 'vite'
import { descriptionsFile } from '../build/descriptions.ts'

const virtualModuleId = 'virtual:kubernetes-descriptions'
/** Without a filter, the bundler would call into JavaScript for every import. */
const filter = { id: /virtual:kubernetes-descriptions$/ }
const devPath = '@kubernetes-descriptions.json'

/**
 * Resolves the virtual module to the URL of the descriptions, in the dev server and in the built
 * page.
 */
export function pageDescriptions(): Plugin {
  let base = '/'
  let isBuild = false
  return {
    name: 'kubernetes-descriptions',
    configResolved(config) {
      base = config.base
      isBuild = config.command === 'build'
    },
    configureServer({ middlewares }) {
      middlewares.use(`${base}${devPath}`, (_request, response) => {
        response.setHeader('Content-Type', 'application/json')
        fs.createReadStream(descriptionsFile()).pipe(response)
      })
    },
    resolveId: { filter, handler: () => `\0${virtualModuleId}` },
    load: {
      filter,
      handler() {
        if (!isBuild) return `export default ${JSON.stringify(base + devPath)}`
        const source = fs.readFileSync(descriptionsFile(), 'utf8')
        const file = this.emitFile({ type: 'asset', name: 'kubernetes-descriptions.json', source })
        return `export default import.meta.ROLLUP_FILE_URL_${file}`
      },
    },
  }
}

/**
 * Emits the descriptions next to the built command as `descriptions.json`, where the command looks
 * them up.
 */
export function commandDescriptions(): Plugin {
  return {
    name: 'kubernetes-descriptions-beside',
    generateBundle() {
      const source = fs.readFileSync(descriptionsFile(), 'utf8')
      this.emitFile({ type: 'asset', fileName: 'descriptions.json', source })
    },
  }
}
