// Rejects a variable that nothing defines, like nginx's `ngx_http_variables_init_vars`.
import { NginxConfigError } from './syntax'

/** Matches nginx's own variables, most of them by their prefix, and the numbered captures. */
const builtIn =
  /^(\d.*|(acme|ancient|arg|binary|body|bytes|connections|content|cookie|date|document|fastcgi|geoip|gzip|http|invalid|is|limit|modern|nginx|proxy|query|realip|realpath|remote|request|secure|sent|server|slice|ssl|tcpinfo|time|uid|upstream)_.+|args|connection(_requests|_time)?|host|hostname|http[23s]|msec|msie|pid|pipe|request|scheme|status|uri)$/
const defining = /^(set|auth_request_set|js_set|js_var|map|geo|split_clients)$/
/** The directives in which people usually write variables. Their arguments aren't patterns. */
const using = /^(add_header|proxy_set_header|return|root|set|try_files|log_format|\w+_pass)$/

/** Takes the name and the arguments of each directive, and the text of the configuration. */
export function validateVariables(directives: readonly (readonly string[])[], text: string): void {
  const defined = new Set(
    [
      ...directives.flatMap(([name = '', ...args]) =>
        defining.test(name) ? (/set|var/.test(name) ? args[0] : args.at(-1))?.slice(1) : [],
      ),
      ...Array.from(text.matchAll(/\(\?P?[<'](\w+)/g), ([, capture]) => capture),
    ].map((name) => name?.toLowerCase()),
  )
  for (const [name = '', ...args] of directives) {
    if (!using.test(name)) continue
    for (const [, variable = ''] of args
      .join(' ')
      .toLowerCase()
      .matchAll(/\$\{?(\w+)/g)) {
      if (!builtIn.test(variable) && !defined.has(variable))
        throw new NginxConfigError(`unknown "${variable}" variable`)
    }
  }
}
