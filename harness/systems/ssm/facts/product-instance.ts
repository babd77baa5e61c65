// The facts in the licensing status of the user's own product.
import type { Fact } from '../../contract/fact.ts'
import { countOf, registrationIn, usageIn, usingPolicy, type ProductLicensing } from '../parse/show-license-all.ts'
import { onlyValue } from './values.ts'

/** After a failed registration the product keeps trying, so it has to be deregistered too. */
const failed = 'UNREGISTERED - REGISTRATION FAILED'
const statuses: Record<string, string> = {
  registered: 'REGISTERED',
  unregistered: 'UNREGISTERED',
  registering: 'REGISTERING',
  failed,
  policy: usingPolicy,
}

const status: Fact<string> = {
  name: 'product-instance.registration',
  called: "the product's registration",
  values: Object.keys(statuses),
  example: String.raw`extract: 'Registration:\s+Status: (.*)'`,
  builtIn: registrationIn,
  of: values => statuses[onlyValue(values)] ?? '',
}

const usage: Fact<ProductLicensing['usage']> = {
  name: 'product-instance.counts',
  called: 'the count of each licence that the product uses',
  isList: true,
  example: 'field: Count',
  builtIn: usageIn,
  of: values =>
    Object.fromEntries(values.map((text, index) => [`licence ${index + 1}`, { count: countOf(text), status: '' }])),
}

export const productFacts = { status, usage }
