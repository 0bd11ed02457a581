import { newProgram } from '../../files/node'
import { alpine } from '../bases/alpine'
import { programsIn } from '../bases/base'
import { debian } from '../bases/debian'
import { distroless } from '../bases/distroless'
import { type ImageContents, image, images } from '../define'
import { mongoExpress } from '../mongo/express'
import { entrypointOf } from '../servers/entrypoint'
import { textResponse } from '../servers/http'
import { type PlainServerOptions, plainServer } from '../stand-ins/plain'
import { noInterfaceNote, standInResponse } from '../stand-ins/stand-in-page'

interface ApplicationOptions {
  readonly port: number
  readonly title: string
  readonly memoryMiB: number
  readonly startMillis?: number
  readonly started?: string
  readonly on?: ImageContents['on']
  readonly user?: string
}

/**
 * Defines a placeholder for a web application: a server that responds with an empty page that has
 * the application's title. A browser gets the stand-in's page.
 */
function application(
  name: string,
  { port, title, on = debian(), user, ...rest }: ApplicationOptions,
): ImageContents {
  const plain = textResponse(
    `<!DOCTYPE html>\n<html>\n<head>\n<title>${title}</title>\n</head>\n</html>\n`,
  )
  const service: PlainServerOptions['service'] = ({ computer }) => ({
    http: (request) => standInResponse(computer, request, { plain, note: noInterfaceNote }),
  })
  return {
    on,
    files: {
      'usr/local/bin/docker-entrypoint.sh': newProgram('entrypoint'),
      ...programsIn('usr/local/bin', name),
    },
    entrypoint: ['docker-entrypoint.sh'],
    cmd: [name],
    ports: [port],
    ...(user ? { user } : {}),
    programs: {
      entrypoint: entrypointOf(name),
      [name]: plainServer({ name, ports: [port], service, ...rest }),
    },
  }
}

/** Defines an image of MetalLB, whose programs run as simulation processes in `src/engine/add-ons/cloud`. */
function metallb(name: string): ImageContents {
  return {
    on: distroless,
    files: { [name]: newProgram(name) },
    entrypoint: [`/${name}`],
    isComplete: true,
  }
}

/** Images of popular web applications and cluster add-ons. */
export const applicationImages = [
  image(
    'adminer',
    40,
    application('adminer', { port: 8080, title: 'Login - Adminer', memoryMiB: 20, on: alpine() }),
  ),
  image(
    'phpmyadmin',
    180,
    application('apache2-foreground', { port: 80, title: 'phpMyAdmin', memoryMiB: 40 }),
  ),
  image('mongo-express', 55, {
    on: alpine(),
    files: {
      'docker-entrypoint.sh': newProgram('entrypoint'),
      ...programsIn('usr/local/bin', 'mongo-express'),
    },
    entrypoint: ['/docker-entrypoint.sh'],
    cmd: ['mongo-express'],
    isComplete: true,
    ports: [8081],
    variables: { ME_CONFIG_MONGODB_URL: 'mongodb://mongo:27017' },
    programs: { entrypoint: entrypointOf('mongo-express'), 'mongo-express': mongoExpress },
  }),
  image(
    'dpage/pgadmin4',
    170,
    application('pgadmin4', {
      port: 80,
      title: 'pgAdmin 4',
      memoryMiB: 120,
      on: alpine(),
      startMillis: 4_000,
    }),
  ),
  ...images(
    'jenkins/jenkins jenkins/inbound-agent',
    280,
    application('jenkins.sh', {
      port: 8080,
      title: 'Sign in - Jenkins',
      memoryMiB: 350,
      startMillis: 12_000,
      started: 'INFO hudson.lifecycle.Lifecycle#onReady: Jenkins is fully up and running\n',
      user: '1000',
    }),
  ),
  image(
    'nextcloud',
    450,
    application('apache2-foreground', {
      port: 80,
      title: 'Nextcloud',
      memoryMiB: 90,
      startMillis: 2_000,
    }),
  ),
  image(
    'ghost',
    190,
    application('ghost', { port: 2368, title: 'Ghost', memoryMiB: 130, startMillis: 2_500 }),
  ),
  image(
    'drupal',
    190,
    application('apache2-foreground', {
      port: 80,
      title: 'Choose language | Drupal',
      memoryMiB: 40,
    }),
  ),
  image(
    'joomla',
    240,
    application('apache2-foreground', { port: 80, title: 'Joomla Installer', memoryMiB: 40 }),
  ),
  image(
    'sonarqube',
    600,
    application('sonarqube', {
      port: 9000,
      title: 'SonarQube',
      memoryMiB: 1_200,
      startMillis: 20_000,
      user: '1000',
    }),
  ),
  image(
    'nginxproxy/nginx-proxy',
    70,
    application('nginx-proxy', { port: 80, title: 'nginx', memoryMiB: 10 }),
  ),
  ...images(
    'quay.io/keycloak/keycloak',
    230,
    application('kc.sh', { port: 8080, title: 'Keycloak', memoryMiB: 400, startMillis: 8_000 }),
  ),
  image('quay.io/metallb/controller', 30, metallb('controller')),
  image('quay.io/metallb/speaker', 37, metallb('speaker')),
]
