import { makePath } from '../../files/make-path'
import { newProgram } from '../../files/node'
import { absolute } from '../../files/walk'
import { defaultPath } from '../../shell/execute'
import type { Process } from '../../shell/process'
import { assumedGap } from '../servers/gaps'

/** The executables of the packages from pip and npm that aren't only named after theirs. */
const libraryPrograms: { readonly [name: string]: string } = {
  '@angular/cli': 'ng',
  '@nestjs/cli': 'nest',
  django: 'django-admin',
  fastapi: 'fastapi uvicorn',
  'npm-run-all': 'npm-run-all run-p run-s',
  pm2: 'pm2 pm2-runtime',
  supervisor: 'supervisord',
  typescript: 'tsc',
  waitress: 'waitress-serve',
}

/**
 * Adds a package's programs to a directory of the container. Returns false if the user is not root,
 * the root file system is read-only, or the directory is missing.
 */
export function installPrograms(
  { files, computer }: Process,
  names: readonly string[],
  directory: string,
  prefix: string,
): boolean {
  const rootMount = [...computer.files.mounts].find(({ at }) => at === '')
  if (!rootMount || rootMount.readOnly || files.user.uid !== 0) return false
  for (const name of names) {
    const path = `${directory}/${name}`
    const found = files.find(path)
    if (!found.ok) return false
    const { mount, segments } = found.value
    mount.tree.put(
      segments.slice(0, -1),
      name,
      newProgram(prefix + name, { modified: computer.now() }),
    )
  }
  return true
}

/** Records a package from pip or npm, and returns the names of the executables that it may have. */
export function recordLibrary({ computer }: Process, name: string): readonly string[] {
  const assumption = `the package ${name} exists. Its code doesn't run here`
  computer.recordGap(assumedGap('package', name, assumption))
  const listed = Object.hasOwn(libraryPrograms, name) ? libraryPrograms[name] : undefined
  // `@babel/node` has `babel-node`, and `sequelize-cli` has `sequelize`.
  return listed?.split(' ') ?? [name.replace(/^@|[-/]cli$/g, '').replace('/', '-')]
}

/** Writes an executable that runs `program`. A guess doesn't hide a program of the system. */
export function addExecutable({ files }: Process, path: string, program = 'guess'): void {
  const name = path.slice(path.lastIndexOf('/'))
  if (program === 'guess' && defaultPath.split(':').some((bin) => files.exists(bin + name))) return
  files.write(makePath(files, absolute(files.cwd, path), true), newProgram(program).content)
  files.changeMode(path, 0o755)
}

/** Returns the absolute path of a process's executable. */
export function ownPath({ args: [name = ''], files, variables }: Process): string {
  const inPath = (variables.get('PATH') ?? defaultPath).split(':').map((bin) => `${bin}/${name}`)
  return absolute(files.cwd, inPath.find((path) => files.exists(path)) ?? name)
}
