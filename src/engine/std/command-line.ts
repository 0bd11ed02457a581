/** Formats arguments as a shell command line, quoting them where needed. */
export const formatCommandLine = (args: readonly string[]): string => args.map(shellQuote).join(' ')

const shellQuote = (arg: string): string =>
  /^[\w./:=@,-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", "'\\''")}'`
