import { z } from 'zod';

export const productSchema = z.object({
  name: z.string(),
  /** The same in every shop. Placeholders such as all zeros are left out. */
  gtin: z.string().optional(),
  sku: z.string().optional(),
  /** What a buyer pays now. For a range, its lower end. */
  price: z.number().optional(),
  /** ISO 4217. Missing if the page doesn't make the currency clear. */
  currency: z.string().optional(),
  /** A schema.org ItemAvailability without its prefix, e.g. `SoldOut`. */
  availability: z.string().optional(),
});
export type Product = z.infer<typeof productSchema>;

export const BILLING_PERIODS = [
  'hour',
  'day',
  'week',
  'month',
  'year',
] as const;

const planTermsSchema = z.object({
  /** What the price is per, besides its period, in the page's words, e.g. `user`. */
  unit: z.string().optional(),
  /** For example `billed yearly` or `2-year contract`. */
  commitment: z.string().optional(),
});
export type PlanTerms = z.infer<typeof planTermsSchema>;

/** A product or plan with its price, as a page offers it. */
export const offerSchema = productSchema.extend({
  /** The price before a discount. */
  listPrice: z.number().optional(),
  /** The upper end, if variants have different prices. */
  maxPrice: z.number().optional(),
  /** The page says "from", so variants may cost more. */
  isFromPrice: z.boolean().optional(),
  /** As the markup states it, e.g. the number in a pack. */
  size: z.string().optional(),
  /** Used, refurbished or damaged. A page that also sells the product new gives that offer instead. */
  isUsed: z.boolean().optional(),
  /** A sign such as `$` or `kr` that the page doesn't resolve to one currency. */
  currencySign: z.string().optional(),
  /** What the price of a plan is for. A plan with two periods is two offers. */
  period: z.enum(BILLING_PERIODS).optional(),
  /** Of a plan. Empty if the page states none, and missing in data of earlier versions. */
  terms: planTermsSchema.optional(),
  /** On a category page: the absolute http(s) URL of the product's own page. */
  link: z.string().optional(),
  source: z
    .enum(['json-ld', 'microdata', 'open-graph', 'text', 'model'])
    .optional(),
  /** Why a person should check the price, as a sentence that quotes no page text. */
  doubt: z.string().optional(),
});
export type Offer = z.infer<typeof offerSchema>;

export const priceSchema = z.object({
  text: z.string(),
  amount: z.number(),
  currency: z.string().optional(),
  /** Instead of `currency`, if the sign has several meanings, such as `$` or `kr`. */
  sign: z.string().optional(),
});
export type Price = z.infer<typeof priceSchema>;

/** Facts of one page. All of it is untrusted data with limited size. */
export const pageFactsSchema = z.object({
  title: z.string(),
  description: z.string(),
  language: z.string(),
  headings: z.array(z.object({ level: z.number(), text: z.string() })),
  links: z.object({ internal: z.number(), external: z.number() }),
  forms: z.array(
    z.object({
      action: z.string(),
      method: z.string(),
      fields: z.array(z.object({ name: z.string(), type: z.string() })),
    }),
  ),
  images: z.object({ total: z.number(), withoutText: z.number() }),
  /** Amounts with a currency in the visible text, in order. */
  prices: z.array(priceSchema),
  jsonLdTypes: z.array(z.string()),
  jsonLdErrors: z.number(),
  /** Every product in the page's markup, recommendations included. */
  products: z.array(productSchema),
  /** A `product` page without offers is a miss. */
  kind: z.enum(['product', 'category', 'plans', 'bot-check', 'other']),
  /** What the page itself sells, each with a price: one offer on a product page, several on the other kinds. */
  offers: z.array(offerSchema),
  /** On a page of plans: the names of those that visitors can't see. */
  hiddenPlans: z.array(z.string()).optional(),
  /** On a category page: where its list continues. */
  nextPage: z.string().optional(),
  /** On a category page: a button adds more products. */
  loadsMore: z.boolean().optional(),
  /** For pages without offers: the start of the main visible text, one line per block, for the model to read. */
  excerpt: z.string().optional(),
  text: z.object({ characters: z.number(), words: z.number() }),
  scripts: z.number(),
  /** Almost no text unless scripts run. */
  scriptOnly: z.boolean(),
});
export type PageFacts = z.infer<typeof pageFactsSchema>;
