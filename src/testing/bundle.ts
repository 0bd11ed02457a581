// Bundles the sources into one script with Rolldown, for tests and benchmarks.
import path from 'node:path'
import { type BuildOptions, build, type OutputChunk, type Plugin } from 'rolldown'
import { assetQuery, assetSource } from '../tools/asset-source.ts'

const assets: Plugin = {
  name: 'assets',
  load: {
    filter: { id: assetQuery },
    handler: (id) => ({ code: assetSource(id), moduleType: 'js' }),
  },
}

/** Serves `files`, which are texts by absolute path, as if they were on disk. */
function overlay(files: ReadonlyMap<string, string>): Plugin {
  // Rolldown calls into JavaScript for each match, so a narrow filter keeps the build fast.
  const names = [...files.keys()].map((file) => path.basename(file).replace(/\.tsx?$/, ''))
  const filter = { id: new RegExp(`\\b(${names.map(RegExp.escape).join('|')})(\\.tsx?)?$`) }
  return {
    name: 'overlay',
    resolveId: {
      filter,
      handler(specifier, importer = '') {
        const base = path.resolve(importer, '..', specifier)
        return [base, `${base}.ts`, `${base}.tsx`].find((file) => files.has(file))
      },
    },
    load: { filter, handler: (file) => files.get(file) },
  }
}

interface Options extends Omit<BuildOptions, 'plugins'> {
  readonly input: string
  /** Texts by absolute path, which replace or add to the files on disk. */
  readonly files?: ReadonlyMap<string, string>
}

export async function bundle({ files, output, ...options }: Options): Promise<OutputChunk> {
  const result = await build({
    platform: 'node',
    logLevel: 'silent',
    ...options,
    plugins: [assets, files && overlay(files)],
    // As in an ES module, a write to a frozen object must throw in every format.
    output: { codeSplitting: false, strict: true, ...output },
    write: false,
  })
  return result.output[0]
}
