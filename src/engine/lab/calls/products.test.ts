import { expect, it } from 'vitest'
import { hasTag } from '../../api/images/image-tags'
import { products } from './products'
import { isStandIn } from './stand-in-images'

it.each(products.flatMap(({ image }) => image ?? []))('%s, which Add writes, is known', (image) => {
  const [name = '', tag = ''] = image.split(':')
  expect(hasTag(name, tag)).toBe(true)
  expect(isStandIn({ name, image })).toBe(false)
})
