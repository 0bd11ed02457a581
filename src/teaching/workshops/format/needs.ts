// What a block needs from the simulation, as far as its text shows.
import { isStandIn } from '#engine/lab/calls/stand-in-images'
import { shellWords } from './first-words'
import { maskPlaceholders } from './placeholders'
import { unquotedText } from './shell-text'

/** The words before a program's name, as in `sudo A=1 watch -n 2 kubectl`. */
const wrappers = /^(sudo|time|watch|do|then|else|if|until|while|!|nohup|xargs|\w+=.*|-.*|[\d.]+)$/
/** `sh` or `/bin/bash`. */
const shell = /^(\S*\/)?(a|ba|da|z)?sh$/

/** Returns the words of each simple command, from its program on. */
function simpleCommands(command: string): readonly (readonly string[])[] {
  return unquotedText(maskPlaceholders(command))
    .split(/[|;\n]|&&|\$\((?!\()/)
    .map((part) => part.trim().split(/\s+/))
    .flatMap((words) => {
      const start = words.findIndex((word, at) => !wrappers.test(word) && words[at - 1] !== '-u')
      return start < 0 ? [] : [words.slice(start)]
    })
}

/** Whether a command leaves the terminal in a shell of a pod or a node. */
export function opensShell(command: string): boolean {
  const text = unquotedText(maskPlaceholders(command))
    .replace(/\$\([^()]*\)/g, 'x')
    .replace(/\s+/g, ' ')
    .trim()
  // `ssh node01` or `minikube ssh -n m02`, but not `ssh node01 ls`.
  if (/^(minikube )?ssh( --?\w+[ =]\S+)*( \w[\w@.-]*)?$/.test(text)) return true
  const [options = '', program] = text.split(' -- ')
  // `kubectl exec -it web -- sh`, but not `docker run -it -d nginx`.
  if (!/ (-it|-ti|-t|--tty)\b/.test(options) || / -d /.test(options)) return false
  if (!/ (exec|run|debug|attach) /.test(options)) return false
  // Without a program, the image's own runs, which is a shell wherever a terminal is of use.
  if (program === undefined && !options.includes(' exec ')) return true
  return shell.test(text.split(' ').at(-1)!)
}

/** Whether a command runs until the user ends it. */
export function keepsRunning(command: string): boolean {
  const text = unquotedText(command)
  // `kubectl proxy &`, `kubectl get pods -w | head` and `timeout 5 tail -f log` return.
  if (/[^&]&\s*($|[a-z])|\b(break|head)\b|^timeout /i.test(text)) return false
  // `watch kubectl get pods`, or `while true; do date; done`.
  if (/^(sudo )?(watch|while (true|:|sleep))[ ;\n]/.test(text)) return true
  return simpleCommands(command).some((words) => {
    const has = (...some: string[]) => some.some((word) => words.includes(word))
    if (has('run', 'create', '--help', '-h')) return false
    if (has('logs', 'tail', 'journalctl')) return has('-f', '--follow')
    if (!has('kubectl', 'k')) return words[0] === 'minikube' && has('tunnel')
    if (has('get', 'events')) return has('-w', '--watch', '--watch-only')
    return has('port-forward') || words[1] === 'proxy'
  })
}

/** Returns the words of each program in a command, outside its quotes and here-documents. */
export const callsIn = (command: string): readonly (readonly string[])[] =>
  simpleCommands(command).filter(
    ([name = '']) => /^[a-z][\w-]+$|^k$/.test(name) && !shellWords.has(name),
  )

/** Returns the images of a command or a manifest whose programs Kubarium doesn't have. */
export function standInsIn(text: string): readonly string[] {
  // `--image=me/shop`, `image: me/shop` or `set image deploy/shop shop=me/shop`.
  const found = text.matchAll(
    /(?:--image[= ]|\bimage: +|set image \S+ [\w*-]+=)["']?(\w[\w./:@-]*)(?=["'\s,}]|$)/g,
  )
  // `python -c …`, or `["node", "app.js"]`.
  const runsCode =
    /\b(python3?|node|ruby|perl)["',\s-]{1,40}(-[ce]\b|[\w/]+\.(py|js|rb|pl)\b)/.test(text)
  return [...new Set([...found].map(([, image]) => image!))].filter((image) => {
    if (/^(python|node|ruby|perl)(:|$)/.test(image)) return runsCode
    // Another name without a slash is an official image, a mistake, or one that the student builds.
    return /^(?!kindest\/).*\//.test(image) && isStandIn({ name: '', image })
  })
}
