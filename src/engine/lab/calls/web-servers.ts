// Recognizes a container as a web server or a web app of the table of products.

import type { Container } from '../../api/generated/core-v1'
import { type ProductFacts, productNamed, products } from './products'
import { shortRepository } from './repository-patterns'

export type WebServer = ProductFacts & Required<Pick<ProductFacts, 'names' | 'root' | 'web'>>

export const webServers = products.filter((one): one is WebServer => one.web !== undefined)

export const documentRoots = [...new Set(products.flatMap(({ root }) => root ?? []))]

/** Undefined unless the image is the product's own. Other publishers use other paths and variables. */
export const webImageOf = ({ image = '' }: Container): WebServer | undefined =>
  webServers.find(({ web }) => web.repository === shortRepository(image))

/** Undefined also if a command, or the image's variant with only tools, replaces the product. */
export const runningWebImageOf = (container: Container): WebServer | undefined =>
  container.command || container.args || /:.*\bcli\b/.test(`${container.image}`)
    ? undefined
    : webImageOf(container)

/** Undefined also for the variant with PHP-FPM, which doesn't speak HTTP. */
export const webServerOf = (container: Container): WebServer | undefined =>
  /:.*\bfpm\b/.test(`${container.image}`) ? undefined : runningWebImageOf(container)

/** Whether an image of any publisher is a known web app that calls a database for each request. */
export const callsDatabase = ({ image = '' }: Container): boolean =>
  productNamed(shortRepository(image).replace(/.*\//, '')).needs !== undefined
