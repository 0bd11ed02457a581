// What a block needs from the simulation, as far as its text shows.
import { isStandIn } from '../../lab/calls/stand-in-images'
import { shellWords } from './first-words'

const wrappers = /^(sudo|time|watch|do|then|else|if|until|while|!|nohup|xargs|\w+=.*|-.*|[\d.]+)$/

/** Whether a command leaves the terminal in a shell of a pod or a node. */
export const opensShell = (command: string): boolean =>
  /^(minikube )?ssh( +-\w +\S+)*( +[\w@.-]+)?$| (exec|run|debug|attach) .*(?<= )(-it|-ti|-t|--tty)\b/.test(
    command,
  ) && !/ -- +(?!\S*sh\s*$)/.test(command)

/** Whether a command runs until the user ends it. */
export const keepsRunning = (command: string): boolean =>
  /^(sudo )?(watch|while (true|:|sleep))\b|^minikube tunnel|^(kubectl|k) .*(?<= )(port-forward|proxy(?= |$)|-w\b|--watch)|\b(logs|tail) (.* )?(-f|--follow)\b/.test(
    command,
  ) && !/[^&]&\s*($|[\w#])/.test(command)

/** Returns the first two words of each program in a command, outside its quotes and here-documents. */
export function callsIn(command: string): readonly (readonly string[])[] {
  const code = command
    .replace(/\\\n/g, ' ')
    .replace(/(<<.*)\n[\s\S]*/, '$1')
    .replace(/'[^']*'|"(?:\\.|[^"\\])*"|<[^\s<>][^<>]*>|\\./g, "''")
    .replace(/(^|\s)#.*/g, '')
  return code.split(/[|;\n]|&&|\$\((?!\()/).flatMap((part) => {
    const words = part.trim().split(/\s+/)
    const [name = '', second = ''] = words.slice(words.findIndex((word) => !wrappers.test(word)))
    return /^[a-z][\w-]*$/.test(name) && !shellWords.has(name) && !wrappers.test(name)
      ? [[name, second]]
      : []
  })
}

/** Returns the images of a command or a manifest whose programs Kubarium doesn't have. */
export function standInsIn(text: string): readonly string[] {
  const found = text.matchAll(
    /(?:--image[= ]|\bimage: +|set image \S+ [\w*-]+=)["']?(\w[\w./:@-]*)(?=["'\s,}]|$)/g,
  )
  // A name without a slash is an official image, a mistake, or one that the student builds.
  const images = [...found].map(([, image]) => image!).filter((image) => image.includes('/'))
  return [...new Set(images)].filter(
    (image) => !image.startsWith('kindest/') && isStandIn({ name: '', image }),
  )
}
