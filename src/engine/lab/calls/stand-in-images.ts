// Decides from its manifest whether a container is a stand-in, so that the page needs no catalogue.

import type { Container } from '../../api/generated/core-v1'
import { currentRepository } from '../../api/images/former-images'
import { splitRegistry } from '../../api/images/image-reference'
import { memoize } from '../../std/memoize'
import knownImages from './known-images.json'
import { matchesImage, shortRepository } from './repository-patterns'

/** Known images that run the user's own program, which isn't simulated. */
const runtimes = `amazoncorretto eclipse-temurin golang gradle maven mcr.microsoft.com/dotnet/* node
  openjdk perl python ruby rust`.split(/\s+/)
/** Known images of applications, of which only the ports and a first page are simulated. */
const applications = `adminer docker.elastic.co/kibana/kibana drupal ghost joomla kibana nextcloud
  phpmyadmin quay.io/keycloak/keycloak sonarqube`.split(/\s+/)
/** Known images that also lack their real work, and that keep serving when their peers are down. */
const tolerant = `*/alertmanager */cp-kafka */kafka */prometheus grafana/grafana* grafana/promtail
  otel/opentelemetry-collector*`.split(/\s+/)
/** Known images whose simulated programs call others. In the copy of a real cluster, those don't run. */
const webServers =
  `*/nginx */nginx-unprivileged */podinfo */wordpress caddy envoyproxy/envoy haproxy
  httpd mongo-express nginx php tomcat wordpress`.split(/\s+/)
const waitCommand = /^(sleep [\w.]+|tail -f \S+)$/
/** Matches the other commands that a simulated program runs completely. */
const simulatedCommand = /^(while .*done|python3? -m http\.server.*)$/s

const lineOf = ({ command = [], args = [] }: Container) => [command, args].flat().join(' ').trim()
const withoutShell = (line: string) => line.replace(/^(\S*\/)?((ba)?sh -c )?/, '')

/** Whether a container only waits, once or in a loop, so that nothing listens on its ports. */
export const onlySleeps = (container: Container): boolean =>
  waitCommand.test(withoutShell(lineOf(container)).replace(/^while \S+; do (.*); ?done;?$/, '$1'))

/** The result by repository, because every pod of a workload asks. */
const isKnown = memoize((repository: string) => matchesImage(knownImages, repository))

const currentName = memoize((repository: string) =>
  shortRepository(currentRepository(splitRegistry(repository).join('/'))),
)

/** Whether a repository's guessed calls are all optional. */
export const isTolerant = (repository: string): boolean =>
  isKnown(repository) && matchesImage(tolerant, repository)

/** Whether a container's main program is unknown, so that it makes the calls that are found for it. */
export function isStandIn(container: Container): boolean {
  const repository = currentName(shortRepository(String(container.image ?? '')))
  const line = lineOf(container)
  const program = withoutShell(line)
  if (repository === '' || waitCommand.test(program) || simulatedCommand.test(program)) return false
  if (matchesImage(runtimes, repository)) return line !== ''
  return applications.includes(repository) || isTolerant(repository) || !isKnown(repository)
}

/** Whether a container of a copied cluster makes calls. Its databases don't. */
export const callsInCopy = (container: Container): boolean =>
  isStandIn(container) || matchesImage(webServers, shortRepository(container.image ?? ''))
