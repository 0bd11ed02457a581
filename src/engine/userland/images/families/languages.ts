import { joinPath } from '../../../std/go-path'
import { newDirectory, newLink, newProgram } from '../../files/node'
import { defaultPath } from '../../shell/execute'
import { programsIn } from '../bases/base'
import { baseOf, type ImageContents, type ImageTag, image, images } from '../define'
import { goServer, goServerName, goTool } from '../languages/go'
import { interpreter } from '../languages/interpreter'
import { packageManager } from '../languages/npm'
import { perlOf } from '../languages/perl'
import { pip, pythonPrograms } from '../languages/pip'
import { entrypointOf } from '../servers/entrypoint'
import { guess } from '../stand-ins/guess'
import { versionOnlyTool } from '../stand-ins/version-only-tool'

/**
 * Returns the build tools and network clients of a full Debian-based language image. Slim and
 * Alpine variants have none of them.
 */
function toolsOf(tag: ImageTag) {
  const isMinimal = tag.has('slim') || tag.text.includes('alpine')
  return isMinimal
    ? {}
    : programsIn('usr/bin', 'curl wget git make gcc openssl ps top free', 'gnu/')
}

/** The official Python image. */
export function python(tag: ImageTag): ImageContents {
  const { version } = tag
  const program = interpreter({
    language: 'python',
    version: `Python ${version}`,
    codeFlag: '-c',
    banner: `Python ${version} (main, Nov 18 2025, 05:56:04) [GCC 14.2.0] on linux\nType "help", "copyright", "credits" or "license" for more information.\n`,
    prompt: '>>> ',
    missing: (_, path) => [
      `python3: can't open file '${path}': [Errno 2] No such file or directory\n`,
      2,
    ],
  })
  return {
    on: baseOf(tag),
    megabytes: tag.has('slim') ? 43 : tag.text.includes('alpine') ? 17 : 360,
    files: {
      ...toolsOf(tag),
      'usr/local/bin/python3': newProgram('python'),
      'usr/local/bin/python': newLink('python3'),
      'usr/local/bin/pip': newProgram('pip'),
      'usr/local/bin/pip3': newLink('pip'),
    },
    cmd: ['python3'],
    isComplete: true,
    variables: { LANG: 'C.UTF-8', PYTHON_VERSION: version },
    programs: {
      python: program,
      pip,
      guess,
      ...pythonPrograms,
    },
  }
}

function node(tag: ImageTag): ImageContents {
  const { version } = tag
  const program = interpreter({
    language: 'node',
    version: `v${version}`,
    codeFlag: '-e',
    banner: `Welcome to Node.js v${version}.\nType ".help" for more information.\n`,
    prompt: '> ',
    missing: (_, path) => [
      `node:internal/modules/cjs/loader:1424\n  throw err;\n  ^\n\nError: Cannot find module '${joinPath(path)}'\n    at node:internal/main/run_main_module:36:49 {\n  code: 'MODULE_NOT_FOUND',\n  requireStack: []\n}\n\nNode.js v${version}\n`,
      1,
    ],
  })
  return {
    on: baseOf(tag),
    megabytes: tag.has('slim') ? 76 : tag.text.includes('alpine') ? 55 : 390,
    files: {
      ...toolsOf(tag),
      ...programsIn('usr/local/bin', 'node npm npx yarn'),
      'usr/local/bin/docker-entrypoint.sh': newProgram('language-entrypoint'),
    },
    users: ['node:x:1000:1000::/home/node:/bin/bash'],
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['node'],
    isComplete: true,
    variables: { NODE_VERSION: version, YARN_VERSION: '1.22.22' },
    programs: {
      node: program,
      npm: packageManager('npm', '11.6.2'),
      yarn: packageManager('yarn', '1.22.22'),
      'language-entrypoint': entrypointOf('node'),
    },
  }
}

const ruby = (tag: ImageTag): ImageContents => ({
  on: baseOf(tag),
  files: { ...toolsOf(tag), ...programsIn('usr/local/bin', 'ruby irb gem bundle') },
  cmd: ['irb'],
  isComplete: true,
  variables: { LANG: 'C.UTF-8', RUBY_VERSION: tag.version },
  programs: Object.fromEntries(
    ['ruby', 'irb'].map((name) => [
      name,
      interpreter({
        language: 'ruby',
        version: `ruby ${tag.version} (2025-10-24 revision 0) +PRISM [x86_64-linux]`,
        codeFlag: '-e',
        banner: '',
        prompt: 'irb(main):001> ',
        missing: (path) => [`ruby: No such file or directory -- ${path} (LoadError)\n`, 1],
      }),
    ]),
  ),
})

const perl = (tag: ImageTag): ImageContents => ({
  on: baseOf(tag),
  files: {
    ...toolsOf(tag),
    ...programsIn('usr/local/bin', 'perl cpanm'),
    'usr/local/bin/perl5': newLink('perl'),
  },
  cmd: ['perl5', '-de0'],
  isComplete: true,
  programs: {
    perl: perlOf(tag.version),
  },
})

/**
 * Defines the image of a compiled language such as Java or Go. Its tools exist and print their
 * version, but they can't compile or run code.
 */
function compiler(
  name: string,
  tools: string,
  cmd: readonly string[],
  version: (tag: ImageTag) => string,
) {
  return (tag: ImageTag): ImageContents => {
    const names = tools.split(' ')
    const [first = name] = names
    return {
      on: baseOf(tag),
      files: { ...toolsOf(tag), ...programsIn('usr/local/bin', tools) },
      cmd,
      isComplete: true,
      programs: Object.fromEntries(
        names.map((name) => [name, versionOnlyTool(version(tag), name === first)]),
      ),
    }
  }
}

function golang(tag: ImageTag): ImageContents {
  const version = `go version go${tag.version} linux/amd64\n`
  const { files, programs, ...contents } = compiler('go', 'go gofmt', ['bash'], () => version)(tag)
  return {
    ...contents,
    files: { ...files, go: newDirectory({ mode: 0o1777 }) },
    programs: { ...programs, go: goTool(versionOnlyTool(version, true)), [goServerName]: goServer },
    workingDir: '/go',
    variables: { GOPATH: '/go', PATH: `/go/bin:${defaultPath}` },
  }
}

const java = compiler(
  'java',
  'java javac jshell jar',
  ['jshell'],
  ({ version }) =>
    `openjdk ${version} 2025-10-21\nOpenJDK Runtime Environment (build ${version})\nOpenJDK 64-Bit Server VM (build ${version}, mixed mode, sharing)\n`,
)

export const languageImages = [
  image('python', 360, python),
  image('node', 390, node),
  image('ruby', 340, ruby),
  image('perl', 330, perl),
  image('registry.k8s.io/e2e-test-images/perl', 330, perl, { version: '5.26.3' }),
  image('golang', 300, golang),
  image(
    'rust',
    500,
    compiler('rustc', 'rustc cargo rustup', ['bash'], ({ version }) => `rustc ${version}\n`),
  ),
  image('openjdk', 240, java),
  image('eclipse-temurin', 150, java),
  image('amazoncorretto', 190, java),
  image(
    'maven',
    280,
    compiler('mvn', 'mvn java', ['mvn'], ({ version }) => `Apache Maven ${version}\n`),
  ),
  image(
    'gradle',
    380,
    compiler('gradle', 'gradle java', ['gradle'], ({ version }) => `\nGradle ${version}\n`),
  ),
  ...images(
    'mcr.microsoft.com/dotnet/sdk mcr.microsoft.com/dotnet/runtime mcr.microsoft.com/dotnet/aspnet',
    90,
    (tag) => ({
      ...compiler('dotnet', 'dotnet', ['bash'], ({ version }) => `${version}\n`)(tag),
      users: ['app:x:1654:1654::/home/app:/bin/sh'],
      variables: { APP_UID: '1654' },
    }),
    { version: '9.0.11' },
  ),
]
