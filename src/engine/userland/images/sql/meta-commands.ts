/**
 * Rewrites psql's meta-commands in a script as statements of the engine, with the same line numbers:
 * `\connect`, and the `\gexec` that creates a missing database. Removes the others.
 */
export function translateMetaCommands(script: string): string {
  return script
    .replace(/^[ \t]*\\c(?:onnect)? +([\w-]+|"[^"]+").*/gm, (_, name: string) =>
      name.startsWith('"') ? `use ${name};` : `use "${name}";`,
    )
    .replace(
      /select\s+'create database ([^\s']+)[^;\\]*\\gexec/gi,
      (text, name: string) => `create database if not exists ${name};${text.replace(/.+/g, '')}`,
    )
    .replace(/\\gexec\b/g, ';')
    .replace(/^[ \t]*\\[a-z].*/gm, '')
}
