import { describe, expect, it } from 'vitest'
import { parseManifest } from '../../ui/commands/manifest/parse-manifest'
import { examples } from '../../ui/editor/examples'
import { checks } from './checks'
import { ExportTarget, exportOf, identitiesOf } from './exported'
import { Learner } from './learner'
import { missingFromStage, objectsInRow } from './on-stage'

describe("the editor's examples", () => {
  it('each have a check', () => {
    expect(Object.keys(checks).sort()).toEqual(examples.map(({ id }) => id).sort())
  })

  it('start from an empty workload row', () => {
    expect(objectsInRow(new Learner({ ingress: true }))).toEqual([])
  })

  const target = new ExportTarget()

  const cases = examples.map(({ id, title, yaml }) => [id, title, yaml] as const)

  it.each(cases)('%s: %s', async (id, _title, yaml) => {
    const learner = new Learner({
      metrics: yaml.includes('HorizontalPodAutoscaler'),
      storage: yaml.includes('ReadWriteOnce'),
      calls: yaml.includes('acme/'),
    })
    expect(await learner.apply(yaml)).toEqual([])
    const written = parseManifest(yaml).documents.map(({ value }) => value)
    expect(identitiesOf(exportOf(learner))).toEqual(identitiesOf(written))
    await checks[id]!(learner)
    expect(missingFromStage(learner, yaml)).toEqual([])
    expect(await target.dryRun(exportOf(learner))).toEqual([])
  })
})
