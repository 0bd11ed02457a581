import { existsSync } from 'node:fs'
import path from 'node:path'
import { build } from 'esbuild'
import { assetPlugin } from '../asset-plugin'

/** Bundles a module of the repository for plain Node, and returns the path of the bundle. */
export async function bundleForNode(entry: string, name: string): Promise<string> {
  const root = repositoryRoot()
  const outfile = path.join(root, '.cache', name)
  await build({
    entryPoints: [path.join(root, entry)],
    outfile,
    bundle: true,
    plugins: [assetPlugin],
    format: 'esm',
    platform: 'node',
    external: ['esbuild'],
    // Bundled CommonJS packages call `require` for Node's built-in modules, so define it.
    banner: {
      js: "import { createRequire as requireFrom } from 'node:module'\nconst require = requireFrom(import.meta.url)",
    },
    logLevel: 'error',
  })
  return outfile
}

function repositoryRoot(): string {
  let directory = import.meta.dirname
  while (!existsSync(path.join(directory, 'package.json'))) directory = path.dirname(directory)
  return directory
}
