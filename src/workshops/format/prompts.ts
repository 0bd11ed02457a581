// What distinguishes a command on a web page from one in a script. Pasting uses it too.

/** `$`, `me@host:~$`, `[me@host ~]#`, `host:~$`, `host $`, `host ~ ➜`, `~/dir $`, `/ #` or `bash-5.2#`. */
export const prompt =
  /^\s*(?:[$❯➜]|\[?[\w.-]+@[\w.-]+[^$#]*[$#]|[\w.-]+:[~/](?!\/)[\w./-]*[$#]|(?!echo|grep|printf)[a-z~/][\w./-]* (?:[~/]\S* )?[$➜](?= +[a-z./])|[~/] #|(?:ba)?sh-[\d.]+[$#])\s+/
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
