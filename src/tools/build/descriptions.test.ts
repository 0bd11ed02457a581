import { expect, it } from 'vitest'
import { descriptionsOf } from './descriptions.ts'

it('extracts the descriptions of types and fields from typings', () => {
  const typing = `/**
 * A generator's own words.
 */
import { V1Affinity } from '../models/V1Affinity.js';
/**
* A made-up type.
*/
export declare class V1Thing {
    /**
    * How many. Defaults to 1.
    */
    'count'?: number;
    'affinity'?: V1Affinity;
    /**
    * From where,
    *
    *   in three lines.
    */
    '_from'?: string;
    static readonly discriminator: string | undefined;
}
/** Another one. */
export interface Other {
    /** What was seen. */
    readonly status?: string;
}
`
  expect(descriptionsOf(typing)).toEqual({
    V1Thing: {
      '': 'A made-up type.',
      count: 'How many. Defaults to 1.',
      from: 'From where,\n\n  in three lines.',
    },
    Other: { '': 'Another one.', status: 'What was seen.' },
  })
})
