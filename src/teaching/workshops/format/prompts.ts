// What distinguishes a command on a web page from one in a script. Pasting uses it too.

/** Each has an example. */
const promptForms = Object.values({
  '➜ app git:(main) ✗': /➜ +(?:\S+ git:\(\S+\)(?: ✗)?|~)/,
  $: /[$❯➜]/,
  '[me@host ~]#': /\[?[\w.-]+@[\w.-][^$#]*[$#]/,
  'host:~$': /[\w.-]+:[~/](?!\/)[\w./-]*[$#]/,
  'host ~ $': /(?!echo|grep|printf)[a-z~/][\w./-]* (?:[~/]\S* )?[$➜](?= +[a-z./])/,
  '/ #': /~ #|\/(?!\S*bin\/)[\w/-]* #/,
  'bash-5.2#': /(?:ba)?sh-[\d.]+[$#]/,
})
export const prompt = new RegExp(
  `^\\s*(?:${promptForms.map(({ source }) => source).join('|')})\\s+`,
)
export const continuationPrompt = /^>( |$)/
const typographyFixes: readonly (readonly [RegExp, string])[] = [
  [/[\u201c\u201d\u201e]/g, '"'],
  [/[\u2018\u2019\u201a]/g, "'"],
  [/[\u00a0\u202f\u2007]/g, ' '],
  [/(^|\s)[\u2013\u2014](?=\w)/g, '$1--'],
  [/[\u200b\ufeff]/g, ''],
]

/** Replaces typographic quotes, spaces and dashes. */
export const withoutTypography = (text: string): string =>
  typographyFixes.reduce((all, [pattern, replacement]) => all.replace(pattern, replacement), text)
