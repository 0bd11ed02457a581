// Finds the parts of a command that only the student can fill in.

/** `<pod-name>`, in any script. A here-document's `<<` and a redirection's spaces don't match. */
const angled = /(?<!<)<(?!\s)[\p{L}][\p{L}\p{N} _./:|'-]{0,60}(?<![\s]|\s\d)>/gu
const htmlTag = /^<(b|body|br|em|h\d|head|hr|html|i|li|nil|none|p|pre|strong|title|ul)>$/i
/** The letters of Kubernetes' generated names. */
const random = '[bcdfghjklmnpqrstvwxz2456789]'

const patterns: readonly RegExp[] = [
  /(?<=[\s=/:])\[[A-Za-z][\w-]{3,}(?: [\w-]+){0,4}\](?=[\s:/]|$)/g,
  /(?<=[\s=/:])\{[A-Za-z][\w-]{2,}\}(?=[\s:/]|$)/g,
  /(?<![\w$.{-])(?:[\w-]{1,60}-)?(?:x{4,}|X{4,}|xxx(?:\.xxx)+|X(?:\.X){3})[\w-]*/g,
  /(?<![\w${-])(?:YOUR|[Yy]our|REPLACE)[_-][\w-]+(?![\w=])/g,
  /(?<=\b(?:logs|exec|-it|pods?|nodes?)[ /])[A-Z]+[_-](?:NAME|ID)\b/g,
  /(?<= )(?:\.{3}|…)(?= |$)/g,
  // The author's own pod, whose name has a random suffix.
  new RegExp(
    `(?<=[ /])[a-z][a-z\\d-]{0,60}-(?:(?:${random}{8,10}|\\d{8,10})-[a-z\\d]{5}|(?=\\w*[a-z])(?!https|[a-z]+\\d\\b|\\w*(?:sql|db|svc|pvc|tls|k8s))${random}{5})(?=[\\s:]|$)`,
    'g',
  ),
]

export function findPlaceholders(command: string): readonly string[] {
  const code = command.replace(/(^|\s)#[^'"\n]*$/gm, '')
  const unquoted = code
    .replace(/<<-? *["'\\]?\w+(.*)\n[\s\S]*/, '$1')
    .replace(/'[^']*'|"[^"]*"/g, "''")
  const isMarkup = (text: string) =>
    htmlTag.test(text) || code.includes(`</${text.slice(1, -1).split(' ')[0]}`)
  const found = (code.match(angled) ?? []).filter((text) => !isMarkup(text))
  return [...new Set([...found, ...patterns.flatMap((pattern) => unquoted.match(pattern) ?? [])])]
}

/** Makes a command parse as the student's version will. */
export const maskPlaceholders = (command: string): string => command.replace(angled, 'x')
