// The images of KodeKloud's CKA and CKAD courses.
import type { Task } from '../../../sim/task'
import type { Process, Program } from '../../shell/process'
import { alpine } from '../bases/alpine'
import { emptyDirectories } from '../bases/base'
import {
  type CatalogueEntry,
  derivedFrom,
  type ImageContents,
  type ImageTag,
  image,
  images,
} from '../define'
import { eventSimulator } from '../kodekloud/event-simulator'
import { flaskPort } from '../kodekloud/flask'
import { colorCodes, delayedStart, ecommerce, webappColor, webappMysql } from '../kodekloud/webapps'
import { python } from './languages'

type Script = (process: Process, args: readonly string[]) => Task<number>

const placeholder = '# Kubarium simulates this script.\n'

/** Describes a Python image whose interpreter runs `script` in place of the file at `path`. */
function scriptImage(
  path: string,
  script: Script,
  settings: Partial<ImageContents>,
): ImageContents {
  const { megabytes: _, ...base } = python({ text: 'alpine', version: '3.6.15', has: () => false })
  const basePython = base.programs?.python as Program
  const interpreter: Program = (process) => {
    const [, name = '', ...args] = process.args
    const read = process.files.read(name)
    return read.ok && read.value === placeholder ? script(process, args) : basePython(process)
  }
  return {
    ...base,
    cmd: [],
    workingDir: path.slice(0, path.lastIndexOf('/')) || '/',
    ...settings,
    files: { ...base.files, ...settings.files, [path]: placeholder },
    variables: { ...base.variables, ...settings.variables },
    programs: { ...base.programs, python: interpreter },
  }
}

const ports = [flaskPort]

/** An application that is the image's `ENTRYPOINT`, and so receives a container's `args`. */
const entrypointApp = (script: Script, variables: ImageContents['variables']): ImageContents =>
  scriptImage('/opt/app.py', script, { entrypoint: ['python', 'app.py'], ports, variables })

/** An application that is the image's `CMD`, and so is replaced by a container's `args`. */
const commandApp = (path: string, script: Script): ImageContents =>
  scriptImage(path, script, { cmd: ['/bin/sh', '-c', `python ${path}`], ports })

const versionColors = new Map(Object.entries({ v1: 'blue', v2: 'green', v3: 'red' }))

function colorApp({ text }: ImageTag): ImageContents {
  const color = versionColors.get(text)
  if (color) return entrypointApp(webappColor, { APP_COLOR: color, VERSION: text })
  return entrypointApp(webappColor, colorCodes.has(text) ? { APP_COLOR: text } : {})
}

/** As in the real image, one throw in three is a six, and the others exit with 1 or 2. */
const throwDice = `code=$(shuf -i 0-2 -n 1)
case $code in 0) echo 6 ;; *) shuf -i 1-5 -n 1 ;; esac
exit $code
`

export const kodekloudImages: readonly CatalogueEntry[] = [
  image('kodekloud/webapp-color', 32, colorApp),
  image('kodekloud/simple-webapp', 32, derivedFrom(colorApp)),
  image('kodekloud/ecommerce', 32, ({ text }) => entrypointApp(ecommerce, { APP: text })),
  image('kodekloud/webapp-delayed-start', 32, () => commandApp('/opt/webapp/app.py', delayedStart)),
  ...images('kodekloud/simple-webapp-mysql mmumshad/simple-webapp-mysql', 45, () =>
    commandApp('/opt/webapp-mysql/app.py', webappMysql),
  ),
  image('kodekloud/event-simulator', 29, () =>
    scriptImage('/event-simulator.py', eventSimulator, {
      entrypoint: ['/bin/sh', '-c', 'python event-simulator.py'],
      files: emptyDirectories('log'),
    }),
  ),
  image('kodekloud/throw-dice', 2.2, {
    on: alpine(),
    files: { 'throw-dice.sh': throwDice },
    entrypoint: ['/bin/sh', '-c', 'sh throw-dice.sh'],
    isComplete: true,
  }),
]
