import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import { RelativeTime } from '../shared/components/Times';

const LIST = { margin: 0, paddingLeft: 20 };

/** Times in the time zone of a schedule. */
export const NextTimes = (props: {
  times: readonly string[];
  timeZone?: string;
}) => {
  const { times, timeZone = 'Etc/UTC' } = props;
  const timeFormat = useTimeFormat();
  return (
    <>
      <span>{timeZone}</span>
      <ol style={LIST}>
        {times.map(at => (
          <li key={at}>
            {timeFormat.inZone(at, timeZone)} (
            <RelativeTime at={at} isNext timeZone={timeZone} />)
          </li>
        ))}
      </ol>
    </>
  );
};
