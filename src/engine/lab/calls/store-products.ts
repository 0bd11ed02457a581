// Recognizes a container as a database, a broker or a cache.

import type { Container } from '../../api/generated/core-v1'
import { type ProductFacts, products } from './products'
import { shortRepository } from './repository-patterns'

export type Product = ProductFacts & { readonly names: string; readonly port: number }

const stores = products.filter((one): one is Product => Boolean(one.names && one.port))

/** Matches the images that use a database's port or variables, and have no data. */
const proxyImage = /proxy|bouncer|pgpool|pgcat|router|maxscale|exporter|socat|ferretdb/
const proxyCommand = /^(\S*\/)?(mongos|redis-sentinel)\b|--sentinel\b/
const clientCommand =
  /\b(sleep|tail|crond?|psql|mongosh|mysql -\w+|\w+dump|\w+-cli|kafka-console)\b/
const serverCommand = /entrypoint|(mysql|mariadb|mongo)d\b|server\b|\/run\b|exec postgres/

export const commandOf = ({ command = [], args = [] }: Container): string =>
  [...command, ...args].map((word) => word || '""').join(' ')

export const hasName = ({ names }: Product, { image = '' }: Container): boolean =>
  names.split(' ').some((name) => `/${shortRepository(image)}`.endsWith(`/${name}`))

/** Whether a container only forwards to a server, or uses a server's image for its tools. */
export function isClient(container: Container): boolean {
  const line = commandOf(container)
  const name = shortRepository(container.image ?? '').replace(/.*\//, '')
  if (proxyImage.test(name) || proxyCommand.test(line)) return true
  return !container.ports && clientCommand.test(line) && !serverCommand.test(line)
}

/** Whether an image of another name has a product's port, and a second sign of being built from it. */
function isBuiltFrom(product: Product, container: Container, servicePorts: readonly number[]) {
  const { image = '', env = [], volumeMounts = [], ports } = container
  const { names, port, variables, directory } = product
  if (!(ports?.map((one) => one.containerPort) ?? servicePorts).includes(port)) return false
  if (volumeMounts.some(({ mountPath }) => mountPath === directory)) return true
  if (env.some(({ name }) => /(?<!ROOT)_(HOST|UR[IL])$/.test(name))) return false
  const lastWord = shortRepository(image).replace(/.*[/_-]/, '')
  return names.split(' ').includes(lastWord) || env.some(({ name }) => variables?.test(name))
}

/** Finds the container that runs a store. Of several, it is the first in the table. */
export function findServer(containers: readonly Container[], servicePorts: readonly number[] = []) {
  const servers = containers.filter((container) => !isClient(container))
  const pairs = stores.flatMap((product) => servers.map((container) => ({ product, container })))
  const ports = containers.length === 1 ? servicePorts : []
  return (
    pairs.find(({ product, container }) => hasName(product, container)) ??
    pairs.find(({ product, container }) => isBuiltFrom(product, container, ports))
  )
}
