import { existsSync } from 'node:fs'
import path from 'node:path'
import { replaceFile } from '../../tools/replace-file.ts'
import { bundle } from '../bundle'

/** Bundles a module of the repository for plain Node, and returns the path of the bundle. */
export async function bundleForNode(entry: string, name: string): Promise<string> {
  const root = repositoryRoot()
  const outfile = path.join(root, '.cache', name)
  const { code } = await bundle({ input: path.join(root, entry), external: ['rolldown'] })
  replaceFile(outfile, code)
  return outfile
}

export function repositoryRoot(): string {
  let directory = import.meta.dirname
  while (!existsSync(path.join(directory, 'package.json'))) directory = path.dirname(directory)
  return directory
}
