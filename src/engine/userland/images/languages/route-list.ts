// Lists all paths that a server's source serves, if nothing in it can add others.
import { blockAt } from './routes'

/** Matches the creation of an app. The groups are its variable, and the constructor's arguments. */
const creation = /\b(\w+) *:?= *(?:Flask|FastAPI|express|gin\.Default|gin\.New)\(([^()]*)\)/g
/** Matches the constructor's arguments that add or move routes. */
const routingArgument = /\b(static\w*|\w+_url|root_path|routes|middleware|exception_handlers) *=|\*/
const stringLiteral = /"""[\s\S]*?"""|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'/.source
/** Matches what follows the app's variable in a route whose path is a literal without a pattern. */
const literalRoute =
  /^\.(?:route|get|head|post|put|patch|delete|all)\(\s*(['"`])(\/[\w./-]*)\1\s*[,)]/i
/** Matches what follows the app's variable in a use that adds no route. */
const otherUse =
  /^(\.(run|listen|logger|config|secret_key|set|disable|on_event)\b|\.use\(express\.(json|urlencoded)\()/i
/** Matches what precedes the app's variable where a server or a test gets the app. */
const handOver = /(uvicorn\.run\(|module\.exports *= *|export default )$/
const errorHandler = /^\.(errorhandler|exception_handler)\(/
const errorStatus = /[,=] *[45]\d\d\b/

/**
 * Returns the paths of an app's routes. Undefined if it may serve others, because it has a router, a
 * blueprint, a pattern, static files or middleware, or because other code gets the app.
 */
export function allRoutesOf(code: string): readonly string[] | undefined {
  const [app, other] = code.matchAll(creation)
  if (!app || other || routingArgument.test(app[2]!)) return undefined
  // A Python module that is imported this late may import the app, and add routes to it.
  if (/^\s*(import|from) (?!uvicorn)/m.test(code.slice(app.index))) return undefined
  const paths = new Set<string>()
  for (const use of code.matchAll(new RegExp(`${stringLiteral}|\\b(${app[1]})\\b`, 'g'))) {
    if (!use[1] || use.index === app.index) continue
    const rest = code.slice(use.index + use[1].length)
    const path = literalRoute.exec(rest)?.[2]
    if (path) paths.add(path)
    else if (!addsNoRoute(code.slice(0, use.index), rest)) return undefined
  }
  return paths.size > 0 ? [...paths] : undefined
}

/** Judges a use of the app's variable by the code before and after it. */
function addsNoRoute(before: string, after: string): boolean {
  // A handler for 404 can respond with a page and the status 200.
  if (errorHandler.test(after)) return errorStatus.test(blockAt(after, after.indexOf('def ')))
  return otherUse.test(after) || handOver.test(before)
}
