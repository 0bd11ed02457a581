import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { expect, type Page } from '@playwright/test'
import { pageFiles } from '#hosts/command/page-files'

/**
 * Serves a directory, and loses files on request. Unlike `page.route`, it also reaches shared workers
 * and leaves the HTTP cache on. Each pattern is tested against the name of a file.
 */
export class FaultyHost {
  /** The names of all requested files. */
  readonly requested: string[] = []
  readonly #server: http.Server
  /** For each lost file, its status, or undefined if its connection is cut. */
  readonly #lost = new Map<RegExp, number | undefined>()
  readonly #refusals = new Map<RegExp, number>()

  constructor(directory: string) {
    const serve = pageFiles(directory)
    this.#server = http.createServer((request, response) => {
      const name = path.basename(request.url ?? '')
      this.requested.push(name)
      const [file, status] = [...this.#lost].find(([pattern]) => pattern.test(name)) ?? []
      if (!file) return serve(request, response)
      this.#refusals.set(file, (this.#refusals.get(file) ?? 0) + 1)
      return status ? response.writeHead(status).end() : response.destroy()
    })
  }

  /** Resolves to the origin. */
  async listen(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening')
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`
  }

  /** Cuts the connection of each request for these files. */
  drop(...files: RegExp[]): void {
    for (const file of files) this.#lost.set(file, undefined)
  }

  /** Responds with 404, as after an update of the site. */
  remove(file: RegExp): void {
    this.#lost.set(file, 404)
  }

  restore(file: RegExp): void {
    this.#lost.delete(file)
    this.#refusals.delete(file)
  }

  /** Restores a dropped file, once it has been refused and the page says that it is waiting. */
  async restoreWhenAwaited(file: RegExp, page: Pick<Page, 'getByTestId'>): Promise<void> {
    await expect.poll(() => this.#refusals.get(file) ?? 0, `${file}`).toBeGreaterThan(1)
    await expect(page.getByTestId('outage')).toContainText('Waiting for the network')
    this.restore(file)
  }

  close(): void {
    this.#server.close().closeAllConnections()
  }
}
