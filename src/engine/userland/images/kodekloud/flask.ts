// Flask's development server.
import { Future, type Task } from '../../../sim/task'
import type { HttpRequest, HttpResponse } from '../../net/network'
import { pathOf, textResponse } from '../servers/http'
import { type Server, simulateStartup } from '../servers/server'
import { accessTime } from '../servers/times'

/** Handles one path. It may respond later, or never. */
export type FlaskView = (respond: (html: string, status?: number) => void) => void

export const flaskPort = 8080

export const errorPage = (status: number, title: string): string =>
  `<!doctype html>\n<title>${status} ${title}</title>\n<h1>${title}</h1>\n`

/** Serves views by path. Like any Python program, it ignores SIGTERM as PID 1. */
export function* serveFlask(
  server: Server,
  views: { readonly [path: string]: FlaskView },
  notFoundPage: string = errorPage(404, 'Not Found'),
): Task<number> {
  const { process } = server
  yield* simulateStartup(process, 18, 400)
  const http = (request: HttpRequest, from: string) => {
    const response = new Future<HttpResponse>()
    const view: FlaskView = views[pathOf(request)] ?? ((respond) => respond(notFoundPage, 404))
    view((html, status = 200) => {
      const time = accessTime(process.computer.now()).slice(0, 20).replace(':', ' ')
      server.printError(
        `${from} - - [${time}] "${request.method} ${request.path} HTTP/1.1" ${status} -\n`,
      )
      response.resolve(textResponse(html, status, { 'Content-Type': 'text/html; charset=utf-8' }))
    })
    return response.value ?? response
  }
  if (!server.listen(flaskPort, { name: 'python', connectionRequestsMax: 1, http })) {
    yield* process.errors.write('OSError: [Errno 98] Address in use\n')
    return 1
  }
  server.print(' * Serving Flask app "app" (lazy loading)\n * Debug mode: off\n')
  server.printError(` * Running on http://0.0.0.0:${flaskPort}/ (Press CTRL+C to quit)\n`)
  server.exitOnSignal(['INT'], 0)
  return yield* server.run()
}
