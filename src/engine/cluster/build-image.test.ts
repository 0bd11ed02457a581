import { describe, expect, it } from 'vitest'
import { webDeployment } from '../../testing/scenario/manifest'
import { podsOf } from '../../testing/scenario/queries'
import { type Scenario, scenario } from '../../testing/scenario/scenario'
import type { ImageInspection } from '../lab/inspections/image'
import { minutes, seconds } from '../sim/time'
import type { BuildReport } from './build-image'

type Files = { readonly [name: string]: string }

function build(c: Scenario, image: string, dockerfile: string, files: Files = {}): BuildReport {
  const command = { type: 'buildImage', image, dockerfile, files } as const
  const report = c.inject('test.build', () => c.cluster.build(command))
  c.until('it is built', () => report.done, minutes(20))
  return report.value as BuildReport
}

const flask = `from flask import Flask
app = Flask(__name__)

@app.route("/")
def hello():
    return "Hello from Flask"
`
const express = `const app = require('express')()
app.get('/', (req, res) => res.send('Hello from Express'))
app.listen(3000)
`

const go = {
  'go.mod': 'module example.com/greeter',
  'main.go': `package main
func health(w http.ResponseWriter, r *http.Request) { w.Write([]byte("ok")) }
func greet(w http.ResponseWriter, r *http.Request) { fmt.Fprintln(w, "Hello from Go") }
func main() {
  http.HandleFunc("/healthz", health)
  http.HandleFunc("/", greet)
  http.ListenAndServe(":8090", nil)
}`,
}
const goBuilds = Object.entries({
  'go run': 'CMD go run .',
  'go install': 'RUN go install ./...\nCMD ["greeter"]',
  'go build': 'RUN go build main.go\nCMD ["./main"]',
  'Go from a build stage': `RUN CGO_ENABLED=0 go build -ldflags "-s -w" -o out/web .
FROM scratch
COPY --from=0 /app/out/web /server
ENTRYPOINT ["/server"]`,
}).map(([name, end]) => {
  const dockerfile = `FROM golang:1.24\nWORKDIR /app\nCOPY . .\n${end}`
  return [name, dockerfile, go, 8090, 'Hello from Go\n'] as const
})

/**
 * Typical first Dockerfiles, each with its files, the port that its server listens on, and the
 * expected response.
 */
const examples: readonly (readonly [string, string, Files, number, string])[] = [
  ...goBuilds,
  [
    'a page in nginx',
    `FROM nginx:1.27-alpine
COPY index.html /usr/share/nginx/html/
RUN echo "built" >> /usr/share/nginx/html/index.html`,
    { 'index.html': '<h1>Mine</h1>\n' },
    80,
    '<h1>Mine</h1>\nbuilt\n',
  ],
  [
    'Flask behind gunicorn',
    `FROM python:3.12-slim
WORKDIR /app
COPY requirements.txt .
RUN pip install --no-cache-dir -r requirements.txt
COPY . .
USER 1000
CMD gunicorn --bind 0.0.0.0:5000 app:app`,
    { 'requirements.txt': 'flask\ngunicorn==23\n', 'app.py': flask },
    5000,
    'Hello from Flask',
  ],
  [
    'FastAPI',
    `FROM python:3.12
WORKDIR /code
COPY ./app /code/app
RUN pip install "fastapi[standard]" uvicorn
CMD ["uvicorn", "app.main:app", "--host", "0.0.0.0", "--port", "80"]`,
    { 'app/main.py': "@app.get('/')\ndef root():\n    return {'Hello': 'World'}\n" },
    80,
    '{"Hello":"World"}',
  ],
  [
    'npm start',
    `FROM node:22
WORKDIR /usr/src/app
COPY package*.json ./
RUN npm ci --omit=dev
COPY src/server.js ./
CMD [ "npm", "start" ]`,
    { 'package.json': '{"scripts":{"start":"node server.js"}}', 'server.js': express },
    3000,
    'Hello from Express',
  ],
  [
    'Go in two stages, with an unknown program',
    `ARG GO=1.25
FROM golang:\${GO} AS build
COPY <<-END main.go
	package main
	END
RUN CGO_ENABLED=0 go build -o /bin/app .
FROM gcr.io/distroless/static
COPY --from=build /bin/app /app
EXPOSE 8080/tcp
ENTRYPOINT ["/app"]`,
    {},
    8080,
    'simulated as a generic server',
  ],
]

describe('a Dockerfile', () => {
  it.each(examples)(
    'for %s builds an image that runs',
    (_, dockerfile, files, port, expectedBody) => {
      const c = scenario({ seed: 5, masters: 1, workers: 1 })
      c.boot()
      expect(build(c, 'my-app:1.0', dockerfile, files)).toEqual({ notes: [] })
      c.apply(webDeployment('web', 1, 'my-app:1.0'))
      const ip = () => podsOf(c, 'web')[0]?.status?.podIP
      c.until('it runs', () => ip() !== undefined)
      c.advance(seconds(5))
      expect(c.request('outside', `http://${ip()}:${port}/`)).toMatchObject({
        status: 200,
        body: expect.stringContaining(expectedBody),
      })
    },
  )

  const c = scenario({ seed: 5, masters: 1, workers: 1 })
  it.each([
    ['FRM alpine', 1, /"FRM" isn't an instruction of a Dockerfile. Did you mean FROM\?/],
    ['# nothing\n', 1, /needs a base image. Begin with FROM/],
    ['apiVersion: v1', 1, /Is this a manifest\?/],
    ['RUN ls', 1, /RUN needs an image to work on. Put FROM before it./],
    ['FROM ngnix', 1, /The registry has no image ngnix/],
    ['FROM alpine\nCOPY a.txt b.txt /x/', 2, /can't find a.txt, b.txt. Open each file in a tab/],
    ['FROM alpine\nCOPY a.txt', 2, /COPY needs a source and a target/],
    ['FROM alpine\nCOPY --from=alpine:3.20 /no /x', 2, /can't find \/no in alpine:3.20/],
    ['FROM alpine\n\nRUN true && \\\n  # why\n  foo', 3, /exit code 127: sh: foo: not found/],
    ['FROM alpine\nUSER tim\nRUN ls', 3, /unable to find user tim/],
    ['FROM alpine\nRUN sleep 3600', 2, /didn't end within 10 minutes. Start servers with CMD/],
    ['FROM alpine\nRUN apt-get update', 2, /apt-get: not found/],
    ['FROM alpine\nCOPY --form=a b c', 2, /unknown flag: --form/],
    ['FROM alpine\nEXPOSE web', 2, /EXPOSE needs port numbers/],
    ['FROM alpine\nRUN <<EOF\nls', 2, /has no end. Add a line with EOF/],
  ])('%j is rejected with the line number and a hint', (dockerfile, line, text) => {
    expect(build(c, 'my-app', dockerfile)).toEqual({
      fault: { line, text: expect.stringMatching(text) },
    })
  })

  it.each([
    'ARG A=1 B=2\nFROM alpine\nARG A B\nRUN test $A$B = 12',
    'FROM alpine AS a\nARG A=1\nFROM a\nRUN test $A = 1',
    'FROM --platform=$BUILDPLATFORM alpine\nARG TARGETARCH\nRUN test $TARGETARCH = amd64',
    'FROM alpine AS a\nFROM alpine\nRUN false\nFROM alpine\nCOPY --from=a --link /etc/passwd /',
    'FROM alpine\nARG M=+x\nCOPY --chmod=$M note /\nRUN test $(stat -c %a /note) = 755',
    'FROM alpine\nARG U=7\nCOPY --chown=$U . /a\nRUN test $(stat -c %u%g /a) = 77',
    'FROM alpine\nARG U=tim\nRUN addgroup -g 700 a && adduser -D -G a $U\nCOPY --chown=$U:a note /\nUSER $U\nRUN test $(stat -c %u:%g /note) = 1000:700 && touch ~/a',
    'FROM debian\nRUN useradd -m -u 9000 tim\nUSER tim\nRUN test $(id -g) = 9000 && touch ~/a',
    'FROM alpine\nCOPY note yarn.lock* /\nEXPOSE $UNSET 80:80',
    'FROM alpine\nRUN --mount=type=cache,target=/c true\nEXPOSE 80-81',
  ])('%j builds', (dockerfile) => {
    expect(build(c, 'my-app', dockerfile, { note: '' })).toEqual({ notes: [] })
  })

  it.each([
    ['ADD https://example.com/a /', 'guessed operand https://example.com/a'],
    ['RUN wget example.com', 'refused download example.com'],
    ['RUN --mount=type=secret,id=a cat /run/secrets/a', 'ignored option RUN --mount'],
    ['COPY --parents note /', 'ignored option COPY --parents'],
    ['ONBUILD RUN true', 'ignored program ONBUILD'],
    [`ENV A=\${PATH%:*}`, `refused operand \${PATH%:*}`],
  ])('records %j as a gap', (line, expected) => {
    build(c, 'my-app', `FROM alpine\n${line}`, { note: '' })
    const gaps = c.sim.causes.gaps.since().map((gap) => `${gap.handling} ${gap.kind} ${gap.name}`)
    expect(gaps).toContain(expected)
  })

  it.each([
    ['#!/bin/sh\r\nsleep 9\r\n', '["/open.sh"]', '/open.sh has Windows line ends'],
    ['#!/bin/bash\nsleep 9\n', '["/open.sh"]', '/open.sh needs /bin/bash'],
    ['#!/bin/bash\nsleep 9\n', '/open.sh', '/open.sh needs /bin/bash'],
    ['#!/usr/bin/env sh\r\nsleep 9\r\n', '["/open.sh"]', 'its script has Windows line ends'],
  ])('with the script %j and CMD %s is diagnosed', (script, command, reason) => {
    const c = scenario({ seed: 5, masters: 1, workers: 1 })
    c.boot()
    build(c, 'my-app:1', `FROM alpine\nCOPY open.sh /\nCMD ${command}`, { 'open.sh': script })
    c.apply(webDeployment('web', 1, 'my-app:1'))
    c.advance(minutes(1))
    expect(JSON.stringify(c.cluster.diagnose())).toContain(reason)
  })

  it('gives an image a new digest only if a tab has changed', () => {
    const digests = ['a', 'a', 'b'].map((note) => {
      build(c, 'notes:1', 'FROM alpine\nCOPY note /', { note })
      const found = c.cluster.inspect({ kind: 'image', image: 'notes:1' }) as ImageInspection
      return found.history.at(-1)
    })
    expect(digests.map((digest) => digests.indexOf(digest))).toEqual([0, 0, 2])
  })

  it('gets a note for each instruction that has no effect or is likely a mistake', () => {
    const dockerfile = `FROM alpine
LABEL a=b
HEALTHCHECK CMD true
CMD ['sleep', '9']
ENTRYPOINT ["./run.sh"]`
    const texts = build(c, 'my-app', dockerfile).notes?.map(({ line, text }) => `${line} ${text}`)
    expect(texts).toEqual([
      '2 LABEL has no effect here.',
      '3 HEALTHCHECK has no effect here. Kubernetes ignores it. Use probes in the pod.',
      "4 CMD isn't a JSON list, so a shell runs it as it stands. Use double quotes.",
      `5 A container of this image can't start: exec: "./run.sh": stat ./run.sh: no such file or directory.`,
    ])
  })
})
