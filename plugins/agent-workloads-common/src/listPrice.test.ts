import { getListPrice } from './listPrice';

const price = (model: string, details = {}) =>
  getListPrice(
    {
      'gen_ai.request.model': model,
      'gen_ai.response.model': model.replace(/:.*/, ''),
      'gen_ai.usage.input_tokens': 1000,
      'gen_ai.usage.output_tokens': 100,
    },
    { details },
  );

it("doesn't give a local or free model the price of its namesake", () => {
  expect(price('deepseek-r1')?.usd).toBeGreaterThan(0);
  expect(price('deepseek-r1:8b')).toBeUndefined();
  expect(price('deepseek/deepseek-r1:free')?.usd).toBe(0);
});

it('names audio for which the model has no rate', () => {
  const audio = { input_audio_tokens: 500 };
  expect(price('gpt-4o-audio-preview', audio)?.unpriced).toEqual([
    'input_audio_tokens',
  ]);
  expect(price('gpt-audio', audio)?.unpriced).toEqual([]);
});
